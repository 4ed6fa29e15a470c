# yaml-language-server: $schema=../../lab.schema.json
id: ts-apiserver-etcd-endpoint
title: API server is down after an etcd migration
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [apiserver, etcd]
pages: [control-plane]
docs:
  - {title: Debugging Kubernetes nodes with crictl, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/}
  - {title: Operating etcd clusters for Kubernetes, url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/}
difficulty: 3
minutes: 10
kubernetes: current
host: controlplane
values:
  old: [10.40.8, 10.60.1, 192.168.77]
  folder: [etcd-group, etcd-remote, datastore]
task: |
  **Context**

  The cluster was migrated from an external etcd cluster (`__OLD__.11`, `__OLD__.12`) to a stacked etcd member that
  kubeadm set up on `controlplane`. The external members have been shut down. Since the migration, `kubectl` cannot
  connect.

  **Task**

  1. Configure kube-apiserver to use only the local etcd member, with the existing certificates.
  2. Ensure that all control plane components are running and that the existing cluster data is available.

  Do not reinitialize the cluster.
passages:
  1: certificates#who-presents-which-certificate
symptoms:
  - {passage: control-plane#if-kubectl-cannot-connect, tutorial: repair}
hints:
  - items: [1]
    text: '`sudo crictl ps -a` shows which containers have exited, and `sudo crictl logs CONTAINER` shows why. Check the log again after each fix.'
  - items: [1]
    text: '`sudo ss -lntp | grep etcd` shows where etcd listens. Port 2379 is for clients and port 2380 is for peers. The certificates are in `/etc/kubernetes/pki`.'
  - items: [1]
    text: In `kube-apiserver.yaml`, set `--etcd-servers=https://127.0.0.1:2379` and `--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt`. Use `apiserver-etcd-client.crt` and `apiserver-etcd-client.key` as the client certificate and key.
prepare:
  - kubectl create -f archive.yaml
  - >-
    ssh controlplane 'sed -i -e "s,etcd-servers=.*,etcd-servers=https://__OLD__.11:2379\,https://__OLD__.12:2379," -e "s,etcd-cafile=.*,etcd-cafile=/etc/kubernetes/pki/__FOLDER__/ca.crt," -e "s,etcd-certfile=.*,etcd-certfile=/etc/kubernetes/pki/__FOLDER__/client.crt," -e "s,etcd-keyfile=.*,etcd-keyfile=/etc/kubernetes/pki/__FOLDER__/client.key," /etc/kubernetes/manifests/kube-apiserver.yaml'
  - sleep 300
checks:
  - id: data
    kind: converge
    title: The API server serves the existing cluster data
    why: An API server also starts with an empty etcd, but then every object in the cluster is missing.
    weight: 35
    items: [2]
    after: [1]
    skills: [apiserver]
    resource: configmaps
    namespace: archive
    name: charter
    within: 120
    hold: 60
    conditions:
      - that: object.data.founded == "1871"
        expect: the original data in ConfigMap archive/charter (founded=1871)
        found: '"founded=" + object.?data.?founded.orValue("(not set)")'
  - id: same-cluster
    kind: unchanged
    title: The cluster was not reinitialized
    why: A new cluster has a new CA, and none of the existing objects.
    weight: 5
    host: controlplane
    path: /etc/kubernetes/pki/ca.crt
  - id: etcd
    kind: host
    title: kube-apiserver uses the local etcd member over TLS
    why: etcd stores every Secret, so etcd and the API server must authenticate each other with certificates.
    weight: 30
    items: [1]
    skills: [apiserver, etcd]
    host: controlplane
    within: 60
    conditions:
      - that: host.processes["kube-apiserver"].flags["etcd-servers"].split(",").all(s, ["127.0.0.1", "localhost", host.address, host.name].exists(h, s in ["https://" + h + ":2379", "https://" + h + ":2379/"]))
        expect: kube-apiserver using only the etcd member on controlplane
        found: '"kube-apiserver" in host.processes ? "--etcd-servers=" + host.processes["kube-apiserver"].flags[?"etcd-servers"].orValue("") : "kube-apiserver is not running"'
      - that: '["etcd-cafile", "etcd-certfile", "etcd-keyfile"].all(f, host.processes["kube-apiserver"].flags[?f].orValue("-") in host.files)'
        expect: kube-apiserver using an existing CA file, client certificate and key for etcd
        main: true
        found: '"kube-apiserver" in host.processes ? ["etcd-cafile", "etcd-certfile", "etcd-keyfile"].filter(f, !(host.processes["kube-apiserver"].flags[?f].orValue("-") in host.files)).map(f, "--" + f + " does not name an existing file").join(", ") : "kube-apiserver is not running"'
      - that: >-
          [host.processes["kube-apiserver"].hostPaths].all(paths, host.files["/etc/kubernetes/pki/etcd/ca.crt"].certificates.all(ca,
          ca in host.files[paths["etcd-cafile"]].certificates && host.files[paths["etcd-certfile"]].certificates[0].issuer == ca.subject))
        expect: kube-apiserver and etcd trusting each other's certificates
        found: >-
          !("kube-apiserver" in host.processes) ? "kube-apiserver is not running" :
          ["etcd-cafile", "etcd-certfile"].map(f, "--" + f + "=" + host.processes["kube-apiserver"].flags[?f].orValue("")).join(" ")
        main: true
  - id: works
    kind: converge
    title: New workloads are scheduled and run
    why: The API server only stores the desired state. The controller manager and the scheduler must reconnect to act on it.
    weight: 30
    items: [2]
    after: [1]
    skills: [apiserver]
    first:
      - sleep 60
      - run: kubectl create deployment lab-probe --image=nginx:1.29 --replicas=2
        expect: a new Deployment can be created
        found: the API server does not accept the request
    resource: deployments.apps
    namespace: default
    name: lab-probe
    within: 120
    with:
      components: {resource: pods, namespace: kube-system, selector: tier=control-plane}
    conditions:
      - that: replicas(object).available == 2
        expect: 2 available replicas of a new test Deployment
        found: string(replicas(object).available) + " of " + string(object.spec.replicas) + " replicas available"
      - that: components.map(p, p.metadata.labels.component).sort() == ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]
        expect: etcd, kube-apiserver, kube-controller-manager and kube-scheduler
explanation: |
  kube-apiserver loads its etcd certificates before it connects, so a wrong address appears in the log only after the
  paths are fixed. etcd listens on port 2379 for clients and on port 2380 for other members. It has its own CA, so the
  cluster's `ca.crt` cannot verify it.
