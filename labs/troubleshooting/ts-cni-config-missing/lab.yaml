# yaml-language-server: $schema=../../lab.schema.json
id: ts-cni-config-missing
title: Node is NotReady after a cleanup
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [node-networking, extension-interfaces]
pages: [nodes, extension-interfaces]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Node Status, url: https://kubernetes.io/docs/reference/node/node-status/}
difficulty: 3
minutes: 9
kubernetes: current
hosts: [controlplane, __NODE__]
namespace: strait
values:
  node: [node02, node01]
  key: [rack, row]
task: |
  **Context**

  Node `__NODE__` has been `NotReady` since an administrator removed settings and files that seemed to be unused. The
  Pod `south` in namespace `strait` is assigned to this node and does not start.

  **Task**

  1. Investigate and fix `__NODE__`. Ensure that it is `Ready` and runs the same system Pods as the other worker node.
  2. Ensure that the Pods `north` and `south` in namespace `strait` can reach each other.

  Do not delete the Pod `north`. Do not delete the Node object or change its Pod CIDR.
passages:
  1: extension-interfaces#network-plugin
symptoms:
  - {passage: nodes#check-the-node, tutorial: node}
hints:
  - items: [1]
    text: '`kubectl describe node __NODE__` shows the reason in the Ready condition. Which Pod writes the configuration in `/etc/cni/net.d` on each node?'
  - items: [1]
    text: The CNI plugin runs as a DaemonSet. `kubectl get daemonsets -A` shows the desired number of Pods and the node selector of each DaemonSet.
  - items: [1]
    text: '`kubectl get nodes --show-labels` shows that `__NODE__` lacks a label that the other nodes have.'
prepare:
  - kubectl label nodes --all __KEY__=a
  - 'kubectl patch daemonset kube-flannel-ds -n kube-flannel -p ''{"spec":{"template":{"spec":{"nodeSelector":{"__KEY__":"a"}}}}}'''
  - settle
  - kubectl label node __NODE__ __KEY__-
  - settle
  - ssh __NODE__ rm /etc/cni/net.d/10-flannel.conflist
  - kubectl apply -f strait.yaml
  - sleep 60
checks:
  - id: ready
    kind: converge
    title: The node is Ready and runs all system Pods
    why: A node without its CNI Pod can be Ready, but it gets no routes to new nodes and loses its Pod network after a reboot.
    weight: 40
    items: [1]
    skills: [node-networking, extension-interfaces]
    resource: nodes
    name: __NODE__
    within: 120
    with:
      plugins: {resource: pods, namespace: kube-flannel, selector: app=flannel}
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
      - that: plugins.exists(p, nodeName(p) == "__NODE__" && hasCondition(p, "Ready"))
        expect: a ready flannel Pod on __NODE__
        main: true
        found: 'plugins.exists(p, nodeName(p) == "__NODE__") ? "the flannel Pod on __NODE__ is not ready" : "no flannel Pod on __NODE__"'
  - id: across
    kind: probe
    title: Pods on different nodes can reach each other
    why: Without cross-node traffic, requests and DNS lookups fail whenever the destination Pod is on another node.
    weight: 40
    items: [2]
    after: [1]
    skills: [node-networking]
    within: 120
    tries:
      - {from: {namespace: strait, selector: shore=north}, to: {namespace: strait, selector: shore=south, port: 80, path: /, status: 200}}
      - {from: {namespace: strait, selector: shore=south}, to: {namespace: strait, selector: shore=north, port: 80, path: /, status: 200}}
  - id: north
    kind: unchanged
    title: The Pod north is unchanged
    why: Fixing one node should not disrupt workloads on the healthy nodes.
    weight: 10
    resource: pods
    namespace: strait
    name: north
    fields: [metadata.uid]
  - id: range
    kind: unchanged
    title: The Node object and its Pod CIDR are unchanged
    why: Other nodes route to this Pod CIDR, and overlapping ranges lead to duplicate Pod IP addresses.
    weight: 10
    resource: nodes
    name: __NODE__
    fields: [spec.podCIDR]
explanation: |
  A node is `NotReady` while the container runtime finds no configuration in `/etc/cni/net.d`. The flannel Pod
  installs that file, and sets up the node's Pod network after each boot. Copying the file from another node therefore
  helps only until the next reboot.
