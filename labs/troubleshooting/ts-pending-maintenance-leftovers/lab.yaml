# yaml-language-server: $schema=../../lab.schema.json
id: ts-pending-maintenance-leftovers
title: Pods stay Pending after node maintenance
domain: troubleshooting
competency: Troubleshoot clusters and nodes
skills: [inspect-resources, node-maintenance, taints]
pages: [taints, node-maintenance]
docs:
  - {title: Debug Pods, url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/}
  - {title: Node Status, url: https://kubernetes.io/docs/reference/node/node-status/}
difficulty: 1
minutes: 5
kubernetes: current
namespace: __NS__
values:
  ns: [freight, parcels, cargo]
  app: [sorter, scanner, labeller]
  key: [upkeep, repairs, overhaul]
  replicas: [6, 7, 5]
task: |
  **Context**

  Disks were replaced in both worker nodes last night. This morning, the Deployment `__APP__` in namespace `__NS__`
  was scaled to __REPLICAS__ replicas, but most of its Pods stay `Pending`.

  **Task**

  1. Investigate and undo the changes left over from the maintenance, so that any Pod can be scheduled on both worker
     nodes.
  2. Ensure that all __REPLICAS__ replicas of `__APP__` are available.

  Do not modify the Deployment or the control plane node.
passages:
  1: taints#overview
symptoms:
  - {passage: pods#if-a-pod-stays-pending, tutorial: troubleshooting}
hints:
  - items: [1, 2]
    text: Run `kubectl describe pod` for a Pending Pod, and read the scheduler's message in the events.
  - items: [1]
    text: The `FailedScheduling` event of a Pending Pod counts the nodes that were rejected for each reason. The taint on the control plane node is normal, but the worker nodes should accept the Pod.
  - items: [1]
    text: Check the STATUS column of `kubectl get nodes` and the taints of each worker node. Use `kubectl uncordon` and `kubectl taint`.
prepare:
  - kubectl apply -f belt.yaml
  - settle
  - kubectl patch node node01 -p '{"spec":{"unschedulable":true}}'
  - kubectl patch node node02 -p '{"spec":{"taints":[{"key":"__KEY__","value":"disks","effect":"NoSchedule"}]}}'
  - kubectl scale deployment __APP__ -n __NS__ --replicas=__REPLICAS__
checks:
  - id: available
    kind: converge
    title: All replicas of __APP__ are available
    why: Pending Pods serve no traffic, so the few running Pods must carry the whole load.
    weight: 45
    items: [2]
    after: [1]
    skills: [inspect-resources]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    within: 90
    conditions:
      - that: replicas(object).available == __REPLICAS__
        expect: __REPLICAS__ available replicas
        found: string(replicas(object).available) + " of " + string(object.spec.replicas) + " replicas available"
  - id: nodes-open
    kind: object
    title: Both worker nodes are schedulable
    why: A node that stays cordoned or tainted after maintenance is unavailable when another node fails.
    weight: 35
    items: [1]
    skills: [inspect-resources, node-maintenance, taints]
    resource: nodes
    conditions:
      - that: '["node01", "node02"].all(name, objects.exists(n, n.metadata.name == name && !isCordoned(n)))'
        expect: node01 and node02 are not cordoned
        main: true
        found: '["node01", "node02"].filter(name, !objects.exists(n, n.metadata.name == name)).map(name, name + " does not exist") + objects.filter(n, isCordoned(n)).map(n, n.metadata.name + " is cordoned and unschedulable")'
      - that: objects.filter(n, n.metadata.name in ["node01", "node02"]).all(n, !taints(n).exists(t, !t.key.startsWith("node.kubernetes.io/")))
        expect: no custom taints on the worker nodes
        main: true
        found: objects.filter(n, n.metadata.name in ["node01", "node02"]).map(n, taints(n).filter(t, !t.key.startsWith("node.kubernetes.io/")).map(t, n.metadata.name + " has the taint " + t.key + ":" + t.effect)).flatten()
  - id: deployment-kept
    kind: unchanged
    title: The Deployment is unchanged
    why: A workaround in one Deployment leaves the nodes unavailable to every other workload.
    weight: 10
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: __APP__, allowRecreate: true}
  - id: control-plane-kept
    kind: unchanged
    title: The control plane node is unchanged
    why: Workloads on the control plane node compete with the API server and etcd for resources.
    weight: 10
    resource: nodes
    name: controlplane
    fields: [spec]
    objects:
      - {resource: nodes, name: controlplane}
explanation: |
  Cordoning and `NoSchedule` taints affect only new Pods, so leftovers can go unnoticed until a workload is scaled or
  updated. You do not need to recreate the Pending Pods, because the scheduler retries them when a node changes.
