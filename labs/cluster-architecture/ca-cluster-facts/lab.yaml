# yaml-language-server: $schema=../../lab.schema.json
id: ca-cluster-facts
title: Collect information about a cluster
domain: cluster-architecture
competency: Create and manage Kubernetes clusters using kubeadm
skills: [static-pods, inspect-resources]
pages: [kubeadm-init, static-pods]
docs:
  - {title: Nodes, url: https://kubernetes.io/docs/concepts/architecture/nodes/}
  - {title: Create static Pods, url: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/}
difficulty: 1
minutes: 6
kubernetes: current
host: controlplane
values:
  subject:
    - {node: node01, subnet: 1, retired: node02, change: cordon}
    - {node: node02, subnet: 2, retired: node01, change: delete node}
task: |
  **Context**

  An audit needs a short description of this cluster.

  **Task**

  Write these facts about the cluster to `~/cluster-facts.txt`, one per line in the format `KEY=VALUE`:

  1. `control-plane-nodes`: the number of control plane nodes.
  2. `worker-nodes`: the number of all other nodes in the cluster, whatever their status.
  3. `service-cidr`: the IP range for Services, in CIDR notation.
  4. `pod-cidr`: the IP range for the Pods on the node `__NODE__`, in CIDR notation.
  5. `static-pod-suffix`: the suffix that is appended to the names of static Pods on `__NODE__`.
passages:
  1: output#filter-results
  2: output#filter-results
  3: services#add-a-range-of-cluster-ips
  4: pod-connectivity#pod-ip-ranges
  5: static-pods#overview
hints:
  - items: [1, 2]
    text: Control plane nodes have the label `node-role.kubernetes.io/control-plane`. Worker nodes do not need a role label.
  - items: [3, 4]
    text: See `kubectl get servicecidrs` or the flags of kube-apiserver, and `PodCIDR` in `kubectl describe node`.
  - items: [5]
    text: Compare the name in `/etc/kubernetes/manifests/etcd.yaml` with the name of the etcd Pod in `kube-system`.
prepare:
  - kubectl __CHANGE__ __RETIRED__
checks:
  - id: nodes
    kind: file
    title: The number of control plane nodes is correct
    why: The numbers of control plane and worker nodes determine which failures the cluster can tolerate.
    weight: 15
    items: [1]
    skills: [inspect-resources]
    path: cluster-facts.txt
    as: lines
    with:
      nodes: {resource: nodes}
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^control-plane-nodes[=:]"))
          .map(l, l.matches("^control-plane-nodes[=:]1$")) == [true]
        expect: one control-plane-nodes= line with the number of control plane nodes
        found: value.filter(l, l.lowerAscii().startsWith("control-plane-nodes"))
  - id: workers
    kind: file
    title: The number of worker nodes is correct
    why: The numbers of control plane and worker nodes determine which failures the cluster can tolerate.
    weight: 15
    items: [2]
    skills: [inspect-resources]
    path: cluster-facts.txt
    as: lines
    with:
      nodes: {resource: nodes}
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^worker-nodes[=:]"))
          .map(l, l.matches("^worker-nodes[=:]" + string(size(nodes) - 1) + "$")) == [true]
        expect: one worker-nodes= line with the number of other nodes
        found: value.filter(l, l.lowerAscii().startsWith("worker-nodes"))
  - id: service-cidr
    kind: file
    title: The Service IP range is correct
    why: Pods cannot reach an external network that overlaps with the Service IP range.
    weight: 25
    items: [3]
    skills: [static-pods]
    path: cluster-facts.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^service-cidr[=:]"))
          .map(l, l.matches("^service-cidr[=:]10[.]96[.]0[.]0/12$")) == [true]
        expect: one service-cidr= line with the IP range for Services
        found: value.filter(l, l.lowerAscii().startsWith("service-cidr"))
  - id: pod-cidr
    kind: file
    title: The Pod IP range is correct
    why: Routes to a node's Pods use that node's subnet, not the Pod network of the whole cluster.
    weight: 25
    items: [4]
    skills: [inspect-resources]
    path: cluster-facts.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^pod-cidr[=:]"))
          .map(l, l.matches("^pod-cidr[=:]10[.]244[.]__SUBNET__[.]0/24$")) == [true]
        expect: one pod-cidr= line with the IP range for the Pods on __NODE__
        found: value.filter(l, l.lowerAscii().startsWith("pod-cidr"))
  - id: suffix
    kind: file
    title: The suffix of static Pods is correct
    why: kubectl finds a static Pod only under the name of its mirror Pod.
    weight: 20
    items: [5]
    skills: [static-pods]
    path: cluster-facts.txt
    as: lines
    conditions:
      - that: >-
          value.map(l, l.lowerAscii().replace(" ", "").replace("\"", "")).filter(l, l.matches("^static-pod-suffix[=:]"))
          .map(l, l.matches("^static-pod-suffix[=:]-?__NODE__$")) == [true]
        expect: one static-pod-suffix= line with the suffix of static Pods on __NODE__
        found: value.filter(l, l.lowerAscii().startsWith("static-pod-suffix"))
explanation: |
  The Service IP range is also in the API server's `--service-cluster-ip-range` flag and in the ConfigMap
  `kubeadm-config`. The controller manager divides the Pod network (`--cluster-cidr`) into subnets, and stores one in
  each Node's `spec.podCIDR`.
