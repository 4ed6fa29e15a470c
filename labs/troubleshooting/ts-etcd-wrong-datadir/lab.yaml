# yaml-language-server: $schema=../../lab.schema.json
id: ts-etcd-wrong-datadir
title: All nodes and workloads have disappeared
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [etcd, static-pods]
pages: [control-plane, etcd-backup]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Operating etcd clusters for Kubernetes, url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/}
difficulty: 3
minutes: 10
kubernetes: current
host: controlplane
values:
  folder: [etcd-data, etcd-ssd, etcd-v2]
task: |
  **Context**

  Storage maintenance for etcd was performed on `controlplane` recently. All control plane components are running,
  but every `kubectl` request fails with `Forbidden`. The cluster has no nodes, and the namespace `atlas` is missing.
  No data was deleted.

  **Task**

  1. Recover the cluster's original data, instead of recreating the objects. Ensure that both replicas of the
     Deployment `globe` in namespace `atlas` are available.
  2. Ensure that etcd stores its data in `/var/lib/etcd` on the node.
passages:
  1: etcd-backup#restore-a-snapshot
  2: etcd-backup#restore-a-snapshot
symptoms:
  - {passage: control-plane#if-kubectl-cannot-connect, tutorial: control-plane}
hints:
  - items: [1]
    text: The admin user's permissions are stored in etcd too. `sudo kubectl --kubeconfig /etc/kubernetes/super-admin.conf get ns` bypasses RBAC. Look at the age of the namespaces.
  - items: [1, 2]
    text: etcd initializes a new cluster if its data directory is empty. Compare `sudo ls -ld /var/lib/etcd*` with the volumes in `/etc/kubernetes/manifests/etcd.yaml`.
  - items: [1, 2]
    text: In `/etc/kubernetes/manifests/etcd.yaml`, set the `hostPath` of the volume `etcd-data` to `/var/lib/etcd`. Stop the other control plane components while you do so.
prepare:
  - kubectl create -f atlas.yaml
  - settle
  - >-
    ssh controlplane 'sed -i "s,path: /var/lib/etcd$,path: /var/lib/__FOLDER__," /etc/kubernetes/manifests/etcd.yaml'
  - sleep 300
checks:
  - id: data
    kind: converge
    title: The original data is recovered and globe is available
    why: Recreating objects by hand loses everything that was not documented, such as Secrets and RBAC bindings.
    weight: 50
    items: [1]
    skills: [etcd]
    resource: deployments.apps
    namespace: atlas
    name: globe
    with:
      charter: {resource: configmaps, namespace: atlas, name: charter}
      node: {resource: nodes, name: node02}
    within: 360
    hold: 60
    conditions:
      - that: charter.data.founded == "1595"
        expect: the original data in ConfigMap atlas/charter (founded=1595)
        main: true
        found: 'charter == null ? "the ConfigMap does not exist" : "founded=" + charter.?data.?founded.orValue("(not set)")'
      - that: replicas(object).available == 2
        expect: 2 available replicas
        found: string(replicas(object).available) + " of " + string(object.spec.replicas) + " replicas available"
      - that: node.metadata.creationTimestamp < charter.metadata.creationTimestamp
        expect: the original Node objects
        main: true
        found: 'node == null ? "Node node02 does not exist" : charter == null ? "the original data is missing" : "Node node02 was registered again"'
  - id: directory
    kind: host
    title: etcd stores its data in /var/lib/etcd
    why: Backup jobs and kubeadm expect the data in the configured directory and would miss it anywhere else.
    weight: 40
    items: [2]
    skills: [etcd, static-pods]
    host: controlplane
    within: 60
    conditions:
      - that: host.processes.etcd.hostPaths["data-dir"] == "/var/lib/etcd"
        expect: the node's /var/lib/etcd mounted at etcd's --data-dir
        found: '"etcd" in host.processes ? host.processes.etcd.hostPaths[?"data-dir"].orValue("a directory inside the container") : "etcd is not running"'
  - id: kubectl
    kind: host
    title: kubectl works on controlplane
    why: An API server that trusts another CA still runs, but rejects the administrator and every component.
    weight: 10
    items: [1]
    skills: [etcd]
    host: controlplane
    within: 360
    run:
      nodes: kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes
    conditions:
      - that: host.name == "controlplane" && nodes.status == 0
        expect: the administrator can list the nodes
        found: '"kubectl get nodes fails"'
exemptions:
  - {proof: findings, scripts: [client-ca.sh], reason: The check sees only that kubectl is rejected and not why.}
explanation: |
  If its data directory is empty, etcd initializes a new cluster without reporting an error. The API server then
  recreates only its built-in objects, and not those that kubeadm created. Any objects created in the empty cluster
  are gone once you switch back. On a real cluster, `Forbidden` appears only after the API server has restarted. Until
  then, kubectl prints `No resources found`.
