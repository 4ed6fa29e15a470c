# yaml-language-server: $schema=../../lab.schema.json
id: ca-ha-join-control-plane
title: Join a third control plane node
domain: cluster-architecture
competency: Implement and configure a highly-available control plane
skills: [high-availability, kubeadm]
docs:
  - title: Creating Highly Available Clusters with kubeadm
    url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/
    search: kubeadm high availability
    section: Steps for the rest of the control plane nodes
  - {title: kubeadm join, url: https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/}
difficulty: 3
minutes: 10
kubernetes: current
profile: ha
host: __NODE__
hosts: [controlplane]
values:
  node: [controlplane3, controlplane2]
task: |
  **Context**

  The cluster has two control plane nodes with stacked etcd, so it cannot tolerate the loss of either one. The host
  `__NODE__` has a container runtime and the Kubernetes packages installed. The join command in `/root/join.sh` on
  `controlplane` no longer works.

  **Task**

  1. Join `__NODE__` to the cluster as a control plane node with its own etcd member, so that the cluster remains
     available if any one control plane node fails.
  2. Ensure that the new node is `Ready`.

  Do not remove the default control plane label or taint from the new node.
passages:
  1: high-availability#add-a-control-plane-node
hints:
  - items: [1]
    text: 'Two things expire: the bootstrap token after 24 hours, and the shared control plane certificates in the Secret `kubeadm-certs` after two hours.'
  - items: [1]
    text: On `controlplane`, `sudo kubeadm init phase upload-certs --upload-certs` uploads the certificates again and prints the key that encrypts them.
  - items: [1]
    text: '`sudo kubeadm token create --print-join-command --certificate-key KEY` prints the full join command, including `--control-plane`. Run it with `sudo` on `__NODE__`.'
prepare:
  - kubectl drain __NODE__ --ignore-daemonsets
  - >-
    ssh controlplane 'kubeadm token create --ttl 1m --print-join-command --certificate-key $(kubeadm certs certificate-key) > /root/join.sh'
  - ssh __NODE__ 'kubeadm reset --force'
  - kubectl delete node __NODE__
  - sleep 300
checks:
  - id: node
    kind: converge
    title: The node is Ready
    why: The control plane components run as static Pods, which depend on a healthy kubelet.
    weight: 20
    items: [2]
    after: [1]
    skills: [kubeadm]
    resource: nodes
    name: __NODE__
    within: 120
    conditions:
      - that: hasCondition(object, "Ready")
        expect: a kubelet that reports Ready=True
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "Ready=" + c.status)
  - id: members
    kind: host
    title: etcd has three members
    why: etcd needs a majority of its members, so it takes three to tolerate one failure.
    weight: 35
    items: [1]
    skills: [high-availability]
    host: controlplane
    within: 60
    run:
      voting: etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key member list | grep -c 'started.*false$'
    conditions:
      - that: voting.stdout.trim() == "3"
        expect: 3 started voting members
        found: 'voting.stdout.trim() == "0" ? "etcd on controlplane does not return a member list" : voting.stdout.trim()'
  - id: survives
    kind: converge
    title: The cluster survives the loss of a control plane node
    why: High availability requires both etcd quorum and a reachable API server after any single node fails.
    weight: 35
    items: [1]
    skills: [high-availability]
    first:
      - run: ssh __NODE__ 'test -f /etc/kubernetes/manifests/etcd.yaml'
        expect: an etcd member on __NODE__
        found: __NODE__ has no etcd static Pod manifest
      # Stops the first control plane node, which is the worst case. Clusters saved by earlier releases
      # use that node as their endpoint, so they lose the other existing node instead.
      - run: >-
          ssh controlplane 'stop="systemctl stop kubelet; crictl rmp -fa";
          if kubectl get configmap kubeadm-config -n kube-system -o yaml | grep -q "controlPlaneEndpoint: 172.30.1.2:";
          then for name in controlplane2 controlplane3; do test $name = __NODE__ || ssh $name "$stop"; done; else eval "$stop"; fi'
        expect: the existing control plane nodes running
        found: the container runtime on one of them is not responding
      - sleep 90
      - run: ssh __NODE__ 'kubectl --kubeconfig /etc/kubernetes/admin.conf create namespace trial'
        expect: a cluster that accepts writes while one control plane node is down
        found: the API server is unavailable from __NODE__
    resource: nodes
    name: node01
    within: 30
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node01 staying Ready while one control plane node is down
        found: '"node01 becomes NotReady"'
  - id: taint
    kind: object
    title: The control plane nodes keep their label and taint
    why: Without the taint, ordinary Pods compete with the control plane for the node's resources.
    weight: 10
    kept: true
    resource: nodes
    with:
      servers: {resource: pods, namespace: kube-system, selector: component=kube-apiserver}
    conditions:
      - that: >-
          objects.filter(n, servers.exists(p, nodeName(p) == n.metadata.name)).all(n, taints(n).exists(t,
          t.key == "node-role.kubernetes.io/control-plane" && t.effect == "NoSchedule"))
        expect: the taint node-role.kubernetes.io/control-plane:NoSchedule
        found: >-
          "only on " + objects.filter(n, taints(n).exists(t, t.key == "node-role.kubernetes.io/control-plane" &&
          t.effect == "NoSchedule")).map(n, n.metadata.name).join(" and ")
      - that: >-
          objects.filter(n, servers.exists(p, nodeName(p) == n.metadata.name)).all(n,
          "node-role.kubernetes.io/control-plane" in n.metadata.labels)
        expect: the label node-role.kubernetes.io/control-plane
        found: >-
          "only on " + objects.filter(n, "node-role.kubernetes.io/control-plane" in n.metadata.labels).map(n,
          n.metadata.name).join(" and ")
exemptions:
  - {proof: verification, scripts: [worker-bypasses-load-balancer.sh], reason: The script changes a node that the task is not about.}
explanation: |
  etcd commits a write only when a majority of its members have stored it. Two members tolerate no failure and three
  tolerate one, which is why control planes have an odd number of nodes. Without `--control-plane`, `kubeadm join` adds
  a worker node, which you can convert only with `kubeadm reset` and a new join.
