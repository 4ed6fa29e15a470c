# yaml-language-server: $schema=../../lab.schema.json
id: ca-etcd-member-replace
title: Replace a failed etcd member
domain: cluster-architecture
competency: Implement and configure a highly-available control plane
skills: [high-availability, etcd]
docs:
  - title: Operating etcd clusters for Kubernetes
    url: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    search: operating etcd
    section: Replacing a failed etcd member
  - {title: Creating Highly Available Clusters with kubeadm, url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/}
difficulty: 3
minutes: 10
kubernetes: current
profile: ha
host: controlplane
hosts: [__NODE__]
values:
  node: [controlplane3, controlplane2]
task: |
  **Context**

  The cluster has three control plane nodes with stacked etcd. `__NODE__` lost its disk and has been reinstalled with a
  container runtime and the Kubernetes packages. Its old Node object and etcd member are still registered. `etcdctl` is
  installed on `controlplane`.

  **Task**

  1. Remove the failed member from the etcd cluster.
  2. Join `__NODE__` to the cluster as a control plane node.
  3. Ensure that the node is `Ready` and not cordoned, and that etcd has three healthy members.

  Do not stop or restart etcd on the other two control plane nodes.
passages:
  1: high-availability#remove-a-control-plane-node
  2: high-availability#add-a-control-plane-node
  3: high-availability#check-members-and-leaders
hints:
  - items: [1]
    text: etcd listens on `127.0.0.1:2379` on each control plane node and requires a client certificate. Use `ca.crt`, `server.crt` and `server.key` in `/etc/kubernetes/pki/etcd`.
  - items: [1]
    text: '`etcdctl member list` shows the member IDs, and `etcdctl endpoint health --cluster` shows which members respond. Remove the failed member before you add a new one.'
  - items: [1]
    text: Run `etcdctl member remove ID` and `kubectl delete node __NODE__`.
  - items: [2]
    text: '`sudo kubeadm init phase upload-certs --upload-certs` prints a key, and `sudo kubeadm token create --print-join-command --certificate-key KEY` prints the command to run on `__NODE__`.'
prepare:
  - kubectl drain __NODE__ --ignore-daemonsets
  - ssh __NODE__ 'kubeadm reset --force --skip-phases remove-etcd-member && rm -rf /var/lib/etcd'
  - sleep 120
checks:
  - id: members
    kind: host
    title: etcd has three healthy members
    why: A failed member still counts toward the quorum size, so one more failure would stop all writes.
    weight: 15
    items: [3]
    after: [1, 2]
    skills: [high-availability, etcd]
    host: controlplane
    within: 60
    run:
      voting: etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key member list | grep -c 'started.*false$'
      healthy: etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key endpoint health --cluster
    conditions:
      - that: voting.stdout.trim() == "3"
        expect: 3 started voting members
        main: true
        found: 'voting.stdout.trim() == "0" ? "etcd on controlplane does not return a member list" : voting.stdout.trim()'
      - that: healthy.status == 0
        expect: all etcd members healthy
        main: true
        found: '"at least one member is unhealthy"'
  - id: removed
    kind: host
    title: etcd has no failed member
    why: A failed member still counts toward the quorum size, so one more failure would stop all writes.
    weight: 25
    items: [1]
    skills: [high-availability, etcd]
    host: controlplane
    within: 60
    run:
      healthy: etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key endpoint health --cluster
      listed: etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key member list
    conditions:
      - that: listed.status == 0 && !listed.stdout.contains("__NODE__") || healthy.status == 0
        expect: no failed member for __NODE__
        found: 'listed.status == 0 ? "a member __NODE__ in an unhealthy cluster" : "etcd on controlplane does not return a member list"'
  - id: node
    kind: host
    title: The host is a control plane node again
    why: With only two control plane nodes, the cluster cannot tolerate another failure.
    weight: 30
    items: [2]
    skills: [high-availability]
    host: __NODE__
    within: 120
    with:
      node: {resource: nodes, name: __NODE__}
    after: [1]
    conditions:
      - that: '["etcd", "kube-apiserver"].all(name, name in host.processes)'
        expect: kube-apiserver and etcd running on __NODE__
        found: '["kubelet", "etcd", "kube-apiserver"].filter(name, name in host.processes)'
      - that: '"node-role.kubernetes.io/control-plane" in node.metadata.labels'
        expect: a control plane node
        found: 'node == null ? "no Node __NODE__" : "a worker node"'
  - id: ready
    kind: converge
    title: The node is Ready and not cordoned
    why: A cordoned node gets no new Pods.
    weight: 10
    items: [3]
    after: [1, 2]
    skills: [high-availability]
    resource: nodes
    name: __NODE__
    within: 120
    conditions:
      - that: hasCondition(object, "Ready") && !isCordoned(object)
        expect: __NODE__ Ready and not cordoned
        found: '(hasCondition(object, "Ready") ? "Ready" : "NotReady") + (isCordoned(object) ? ", but unschedulable" : "")'
  - id: others
    kind: history
    title: etcd kept running on the other two nodes
    why: Stopping either remaining member loses quorum, and restoring a snapshot discards all later writes.
    weight: 20
    resource: pods
    namespace: kube-system
    selector: component=etcd
    always:
      - that: 'begin.filter(b, b.spec.nodeName != "__NODE__").all(b, objects.exists(o, o.metadata.uid == b.metadata.uid && o.status.containerStatuses[0].containerID == b.status.containerStatuses[0].containerID))'
        expect: etcd running without interruption on the other two nodes
        found: '"an etcd container was stopped or replaced"'
explanation: |
  `kubectl delete node` removes only the API object. etcd keeps its own member list, and a failed member still counts
  toward the quorum size: three members need two votes, and four need three. Always remove the failed member before you
  add a new one. You need a snapshot only if the cluster has permanently lost quorum.
