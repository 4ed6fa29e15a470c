# yaml-language-server: $schema=../../lab.schema.json
id: ts-kubelet-stopped
title: Node is NotReady after maintenance
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [kubelet]
pages: [nodes]
docs:
  - {title: Troubleshooting Clusters, url: https://kubernetes.io/docs/tasks/debug/debug-cluster/}
  - {title: Node Status, url: https://kubernetes.io/docs/reference/node/node-status/}
difficulty: 1
minutes: 5
kubernetes: current
host: __NODE__
values:
  node: [node02, node01]
task: |
  **Context**

  Node `__NODE__` has been `NotReady` since last night's maintenance. No hardware was replaced, and its certificates
  are valid.

  **Task**

  1. Investigate and fix `__NODE__` so that it is `Ready` and schedulable.
  2. Ensure that the fix persists across reboots.

  Do not delete the Node object or change its labels.
passages:
  1: nodes#repair-a-service
symptoms:
  - {passage: nodes#check-the-node, tutorial: node}
hints:
  - items: [1]
    text: '`kubectl describe node __NODE__` shows when the node last reported its status. Which component sends those reports?'
  - items: [1, 2]
    text: On the node, `systemctl status kubelet` shows both whether the kubelet is running and whether it starts at boot.
  - items: [1, 2]
    text: '`sudo systemctl enable --now kubelet` starts the kubelet and enables it at boot.'
prepare:
  - ssh __NODE__ systemctl disable --now kubelet
  - sleep 1200
checks:
  - id: ready
    kind: converge
    title: The node is Ready and schedulable
    why: The scheduler does not use a node that is NotReady, cordoned or tainted, so its capacity is wasted.
    weight: 40
    items: [1]
    resource: nodes
    name: __NODE__
    within: 90
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        main: true
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
      - that: '!isCordoned(object) && taints(object).all(t, !t.key.startsWith("node.kubernetes.io/"))'
        expect: the node is not cordoned and has no node.kubernetes.io taints
        main: true
        found: '(isCordoned(object) ? ["cordoned"] : []) + taints(object).map(t, "taint " + t.key + ":" + t.effect)'
  - id: running
    kind: host
    title: The node's services are running
    why: The kubelet starts the node's Pods and reports its status. Without it, the node is marked unreachable.
    weight: 15
    items: [1]
    host: __NODE__
    conditions:
      - that: host.units.kubelet.active == "active"
        expect: kubelet.service is active
        found: '"kubelet.service is " + host.units.?kubelet.?active.orValue("not installed")'
  - id: by-itself
    kind: reboot
    title: The node is Ready after a reboot
    why: A service that is started but not enabled stays down after the next reboot.
    weight: 35
    items: [2]
    after: [1]
    host: __NODE__
    resource: nodes
    name: __NODE__
    conditions:
      - that: hasCondition(object, "Ready")
        expect: node __NODE__ is Ready
        main: true
        found: object.status.conditions.filter(c, c.type == "Ready").map(c, "NotReady (Ready=" + c.status + ")")
      - that: host.units.kubelet.active == "active"
        expect: kubelet.service is active
        main: true
        found: '"kubelet.service is " + host.units.?kubelet.?active.orValue("not installed")'
  - id: same-node
    kind: unchanged
    title: The Node object is unchanged
    why: A recreated Node loses the labels that workloads use for scheduling, and may get a different Pod CIDR.
    weight: 10
    resource: nodes
    name: __NODE__
    fields: [metadata.labels, spec.podCIDR]
explanation: |
  When a kubelet stops reporting, the node is tainted with `node.kubernetes.io/unreachable`, and its Pods are evicted
  five minutes later. The taint is only a symptom, and disappears when the node recovers. If you delete the Node, a
  restarted kubelet registers a new object without your custom labels, annotations and taints.
