# yaml-language-server: $schema=../../lab.schema.json
id: ts-control-plane-certs-expired
title: kubectl fails with an x509 error
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [certificates, kubeconfig]
pages: [certificates]
docs:
  - {title: Troubleshooting kubeadm, url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/}
  - title: Certificate Management with kubeadm
    url: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
    search: kubeadm certificates
    section: Manual certificate renewal
difficulty: 3
minutes: 10
kubernetes: current
host: controlplane
task: |
  **Context**

  For the last few minutes, `kubectl` has been failing with an x509 error. The cluster's certificate authorities (CAs)
  are still valid.

  **Task**

  1. Renew all control plane certificates on `controlplane` for one year.
  2. Ensure that all control plane components are running and use the renewed certificates.
  3. Ensure that the user `candidate` on `controlplane` can run `kubectl` with the admin credentials in
     `~/.kube/config`, and owns that file.

  Do not replace the cluster CA. Do not disable TLS verification.
passages:
  1: certificates#renew-certificates
symptoms:
  - {passage: certificates#renew-certificates, tutorial: users}
hints:
  - items: [1]
    text: '`sudo kubeadm certs check-expiration` lists all control plane certificates. It works without the API server.'
  - items: [2, 3]
    text: Renewing certificates only changes files. Components must be restarted to load them, and copies of `admin.conf` still contain the old certificate.
  - items: [1, 2, 3]
    text: Run `sudo kubeadm certs renew all`. Move the manifests out of `/etc/kubernetes/manifests` for 30 seconds and then back. Copy `/etc/kubernetes/admin.conf` to `~/.kube/config`.
prepare:
  - kubectl create namespace workshop
  - >-
    ssh controlplane 'printf "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v__K8S_VERSION__\ncertificateValidityPeriod: 15m0s\n" > /tmp/short.yaml; kubeadm certs renew all --config /tmp/short.yaml; rm /tmp/short.yaml'
  - ssh controlplane 'mkdir -p /home/candidate/.kube; cp /etc/kubernetes/admin.conf /home/candidate/.kube/config; chown -R candidate:candidate /home/candidate/.kube'
  - ssh controlplane 'mv /etc/kubernetes/manifests /root/; sleep 30; mv /root/manifests /etc/kubernetes/'
  - sleep 1200
checks:
  - id: certificates
    kind: host
    title: All control plane certificates are renewed
    why: Each component has its own certificates, and any one that expires causes another outage.
    weight: 30
    items: [1]
    skills: [certificates]
    host: controlplane
    run:
      short: kubeadm certs check-expiration -o json | jq -r '.certificates[] | select(.missing or .residualTime < 300 * 86400) | .name'
    conditions:
      - that: short.status == 0 && short.stdout == ""
        expect: all certificates valid for more than 300 days
        found: 'short.stdout.trim() == "" ? "kubeadm cannot read the certificates" : "not renewed: " + short.stdout.trim().split("\n").join(", ")'
  - id: works
    kind: converge
    title: New workloads are scheduled and run
    why: Without the controller manager and the scheduler, no Pods are created or scheduled even if the API server responds.
    weight: 15
    items: [2]
    after: [1]
    skills: [certificates]
    first:
      - sleep 120
      - run: kubectl create deployment trial -n workshop --image=nginx:1.29
        expect: a new Deployment can be created
        found: the API server does not accept the request
    resource: deployments.apps
    namespace: workshop
    name: trial
    within: 120
    conditions:
      - that: replicas(object).available == 1
        expect: 1 available replica of a new test Deployment
        found: string(replicas(object).available) + " of " + string(object.spec.replicas) + " replicas available"
  - id: running
    kind: host
    title: The components use the renewed certificates
    why: The scheduler and the controller manager load their kubeconfigs only at startup, and expired credentials are rejected.
    weight: 25
    items: [2]
    after: [1]
    skills: [certificates]
    host: controlplane
    within: 120
    with:
      scheduler: {resource: pods, namespace: kube-system, name: kube-scheduler-controlplane}
      manager: {resource: pods, namespace: kube-system, name: kube-controller-manager-controlplane}
    conditions:
      - that: 'host.files["/etc/kubernetes/scheduler.conf"].certificates.exists(c, !c.isCA && c.notAfter > host.now + duration("7200h")) && timestamp(scheduler.status.containerStatuses[0].state.running.startedAt) >= host.files["/etc/kubernetes/scheduler.conf"].at'
        expect: kube-scheduler restarted after its certificate was renewed
        main: true
        found: '"kube-scheduler is not running with a renewed certificate"'
      - that: 'host.files["/etc/kubernetes/controller-manager.conf"].certificates.exists(c, !c.isCA && c.notAfter > host.now + duration("7200h")) && timestamp(manager.status.containerStatuses[0].state.running.startedAt) >= host.files["/etc/kubernetes/controller-manager.conf"].at'
        expect: kube-controller-manager restarted after its certificate was renewed
        main: true
        found: '"kube-controller-manager is not running with a renewed certificate"'
  - id: kubectl
    kind: host
    title: kubectl works for candidate on controlplane
    why: A copy of admin.conf is not renewed with the original, and a copy that root owns is unreadable for other users.
    weight: 15
    items: [3]
    after: [1]
    skills: [kubeconfig]
    host: controlplane
    within: 120
    run:
      nodes: sudo -u candidate kubectl --kubeconfig /home/candidate/.kube/config get nodes
    conditions:
      - that: host.name == "controlplane" && nodes.status == 0
        expect: candidate can list the nodes using ~/.kube/config
        main: true
        found: '"kubectl get nodes fails for candidate"'
      - that: host.files["/home/candidate/.kube/config"].owner == "candidate"
        expect: ~/.kube/config owned by candidate
        main: true
        found: '"/home/candidate/.kube/config" in host.files ? "the file is owned by " + host.files["/home/candidate/.kube/config"].owner : "the file does not exist"'
  - id: verification
    kind: host
    title: TLS verification is enabled
    why: Without verification, kubectl sends its requests to any server that answers at that address.
    weight: 5
    kept: true
    host: controlplane
    conditions:
      - that: '!host.files[?"/home/candidate/.kube/config"].?text.orValue("").contains("insecure-skip-tls-verify: true")'
        expect: TLS verification enabled in ~/.kube/config
        found: '"/home/candidate/.kube/config" in host.files ? "insecure-skip-tls-verify: true" : "the file does not exist"'
  - id: authority
    kind: unchanged
    title: The cluster CA is unchanged
    why: Replacing the CA invalidates the certificates of every node, user and component in the cluster.
    weight: 10
    host: controlplane
    path: /etc/kubernetes/pki/ca.crt
explanation: |
  By default, kubeadm issues certificates for one year and CAs for ten. `kubeadm upgrade` also renews the
  certificates, so they expire only in a cluster that is not upgraded for a year. `kubectl delete pod` cannot restart
  a static Pod, because it deletes only the mirror Pod.
