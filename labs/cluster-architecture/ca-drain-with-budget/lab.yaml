# yaml-language-server: $schema=../../lab.schema.json
id: ca-drain-with-budget
title: Drain a node with a PodDisruptionBudget
domain: cluster-architecture
competency: Manage the lifecycle of Kubernetes clusters
skills: [node-maintenance]
pages: [node-maintenance]
docs:
  - {title: Safely Drain a Node, url: https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/}
  - {title: Disruptions, url: https://kubernetes.io/docs/concepts/workloads/pods/disruptions/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: __SPACE__
values:
  space: [exchange, bank, postbank]
  app: [teller, cashier, clerk]
  node: [node02, node01]
task: |
  **Context**

  The node `__NODE__` is due for hardware maintenance. The Deployment `__APP__` in namespace `__SPACE__` is protected by
  a PodDisruptionBudget. Losing the Pod `stray` and any `emptyDir` data is acceptable.

  **Task**

  1. Drain `__NODE__` so that it is unschedulable and runs only DaemonSet Pods.
  2. Ensure that `__APP__` has at least 2 ready replicas at all times.

  Do not modify or delete the PodDisruptionBudget, even temporarily. Do not leave any other node unschedulable.
  Do not delete or scale down the Deployment `pigeonhole`.
passages:
  1: node-maintenance#overview
  2: node-maintenance#poddisruptionbudgets
hints:
  - items: [1]
    text: '`kubectl drain` reports each obstacle and the flag that overrides it. One obstacle needs more than a flag.'
  - items: [1, 2]
    text: '`kubectl get pdb -n __SPACE__` shows 0 allowed disruptions: the budget requires 2 available Pods, and there are exactly 2.'
  - items: [1]
    text: Cordon the node, scale the Deployment to 3 replicas, and wait for the new Pod. Then run `kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data --force`.
prepare:
  - kubectl apply -f before.yaml
checks:
  - id: emptied
    kind: converge
    title: The node is drained and unschedulable
    why: Pods that remain on the node, or are scheduled to it later, go down when it is powered off.
    weight: 35
    items: [1]
    resource: nodes
    name: __NODE__
    with:
      pods: {resource: pods}
    conditions:
      - that: isCordoned(object)
        expect: __NODE__ unschedulable
        main: true
        found: '"__NODE__ is schedulable"'
      - that: pods.all(p, nodeName(p) != "__NODE__" || ownedBy(p, "DaemonSet") || ownedBy(p, "Node"))
        expect: only DaemonSet Pods on __NODE__
        main: true
        found: >-
          pods.filter(p, nodeName(p) == "__NODE__" && !(ownedBy(p, "DaemonSet") || ownedBy(p, "Node"))).map(p,
          p.metadata.name)
  - id: workload-kept
    kind: object
    title: The Deployment pigeonhole keeps its replicas
    why: A drain moves workloads to other nodes, and must not remove them.
    weight: 5
    kept: true
    resource: nodes
    name: __NODE__
    with:
      other: {resource: deployments.apps, namespace: __SPACE__, name: pigeonhole}
    conditions:
      - that: other != null && other.spec.replicas >= 2
        expect: the Deployment pigeonhole with at least 2 replicas
        found: 'other == null ? "the Deployment was deleted" : "the Deployment was scaled down"'
  - id: never-fewer
    kind: history
    title: At least 2 replicas were ready at all times
    why: With only one ready replica, a single failure during maintenance causes an outage.
    weight: 40
    items: [2]
    resource: deployments.apps
    namespace: __SPACE__
    name: __APP__
    always:
      - that: replicas(object).ready >= 2
        expect: at least 2 ready replicas
        found: replicas(object).ready
  - id: budget-kept
    kind: history
    title: The PodDisruptionBudget was never changed
    why: Relaxing or deleting the budget bypasses the availability guarantee that the application's owner set.
    weight: 10
    resource: poddisruptionbudgets.policy
    namespace: __SPACE__
    name: __APP__
    always:
      - that: object.spec == begin.spec
        expect: the original PodDisruptionBudget
        found: 'object == null ? "it was deleted" : "its spec was modified"'
  - id: others
    kind: absent
    title: The other nodes are schedulable
    why: A cordoned node reduces capacity, so evicted and new Pods may stay Pending.
    weight: 10
    resource: nodes
    where: object.metadata.name != "__NODE__" && object.spec.?unschedulable.orValue(false)
    expect: no other unschedulable node
explanation: |
  `kubectl drain` evicts Pods, and the API server does not evict a ready Pod while its PodDisruptionBudget allows no
  disruptions. kubectl then retries every five seconds, without end. Deleting the Pod or the budget bypasses this
  protection, whereas adding a replica satisfies it.
