# yaml-language-server: $schema=../../lab.schema.json
id: wl-one-pod-per-node
title: Run at most one Pod per node
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [pod-placement, deployments]
pages: [topology-spread, node-affinity]
docs:
  - title: Assigning Pods to Nodes
    url: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
    search: assign pods to nodes
    section: More practical use-cases
difficulty: 2
minutes: 6
kubernetes: current
namespace: airfield
values:
  app: [windsock, altimeter]
  size: [{count: 3, pending: 1}, {count: 4, pending: 2}]
task: |
  **Context**

  Two instances of the application `__APP__` must never run on the same node. The cluster has two worker nodes, and more
  will be added later.

  **Task**

  Create a Deployment named `__APP__` in namespace `airfield` with __COUNT__ replicas of the image `nginx:1.29`, and with a
  scheduling rule based on Pod labels that allows at most one of its Pods on each node, even during a rollout. Each
  worker node must run one Pod, and the remaining Pods must stay `Pending`.

  Do not run the Pods on the control plane node.
passages:
  1: topology-spread#run-at-most-one-replica-per-node
hints:
  - See `kubectl explain pod.spec.affinity.podAntiAffinity`. A preferred rule lets Pods share a node when no other node is available.
  - The rule's `labelSelector` must match the Deployment's own Pods, and its `topologyKey` must be a label that is different on every node.
  - Use `requiredDuringSchedulingIgnoredDuringExecution` with `kubernetes.io/hostname`. If you add the rule to a running Deployment, the old Pods block the new ones, so scale it to 0 and back.
prepare:
  - kubectl create namespace airfield
checks:
  - id: deployment
    kind: object
    title: The Deployment has __COUNT__ replicas
    why: The scheduler places the Pending replicas as soon as new nodes join the cluster.
    weight: 20
    items: [1]
    skills: [deployments]
    resource: deployments.apps
    namespace: airfield
    name: __APP__
    conditions:
      - that: object.spec.replicas == __COUNT__
        expect: __COUNT__ replicas
      - that: object.spec.template.spec.containers.map(c, shortImage(c.image)) == ["nginx:1.29"]
        expect: one container with the image nginx:1.29
  - id: rule
    kind: converge
    title: A mandatory rule keeps the Pods on separate nodes
    why: A preference only affects the ranking of nodes, so Pods share a node when there are more replicas than nodes.
    weight: 35
    items: [1]
    skills: [pod-placement]
    resource: deployments.apps
    namespace: airfield
    name: __APP__
    with:
      pods: {resource: pods, namespace: airfield}
    first:
      - run: kubectl set env deployment __APP__ -n airfield ROLLOUT_TEST=1
        expect: a Deployment __APP__ that can be updated
    within: 0
    hold: 20
    conditions:
      - that: >-
          (requiredTerms(object, "podAntiAffinity") + spreadConstraints(object).filter(t,
          t.whenUnsatisfiable == "DoNotSchedule" && t.maxSkew == 1)) .exists(t,
          t.topologyKey == "kubernetes.io/hostname" && has(t.labelSelector))
        expect: a mandatory rule that selects Pods by label and applies to each node
        main: true
        found: 'size(preferredTerms(object, "podAntiAffinity")) > 0 ? "only preferredDuringSchedulingIgnoredDuringExecution" : "no such rule in the Pod template"'
      - that: >-
          [pods.filter(p, p.metadata.name.startsWith("__APP__-") && has(p.metadata.ownerReferences) && has(p.spec.nodeName) &&
          !has(p.metadata.deletionTimestamp)).map(p, p.spec.nodeName)].all(nodes, size(nodes) == size(nodes.distinct()))
        expect: at most one Pod on each node during a rollout
        main: true
        found: '"two Pods on the same node"'
  - id: placement
    kind: converge
    title: Each worker node runs one Pod, and the remaining Pods are Pending
    why: Scheduling rules apply only to new Pods, so Pods from an earlier template can still share a node.
    weight: 40
    items: [1]
    skills: [pod-placement]
    resource: pods
    namespace: airfield
    with:
      deployment: {resource: deployments.apps, namespace: airfield, name: __APP__}
    within: 60
    conditions:
      - that: >-
          ["node01", "node02"].all(node, size(objects.filter(p, p.metadata.name.startsWith("__APP__-") &&
          nodeName(p) == node && p.status.phase == "Running")) == 1) && size(objects.filter(p,
          p.metadata.name.startsWith("__APP__-") && has(p.spec.nodeName))) == 2
        expect: one running Pod on each worker node, and none on other nodes
        main: true
        found: objects.map(p, p.status.phase + " on " + p.spec.?nodeName.orValue("no node"))
      - that: size(objects.filter(p, p.metadata.name.startsWith("__APP__-") && !has(p.spec.nodeName))) == __PENDING__
        expect: __PENDING__ Pending
      - that: replicas(deployment).updated == deployment.status.replicas
        expect: only Pods of the current Pod template
        main: true
        found: '"a rollout that has not replaced all Pods"'
  - id: workers-only
    kind: converge
    title: No Pod runs on the control plane node
    why: Applications on a control plane node compete with etcd and the API server for resources.
    weight: 5
    kept: true
    resource: pods
    namespace: airfield
    within: 60
    conditions:
      - that: objects.filter(p, p.metadata.name.startsWith("__APP__-") && nodeName(p) == "controlplane" && !has(p.metadata.deletionTimestamp)).map(p, p.metadata.name) == []
        expect: no Pod of __APP__ on controlplane
explanation: |
  With required anti-affinity and no free node, a rolling update cannot place its new Pod. Allow it to remove an old Pod
  first (`maxUnavailable`), or use the `Recreate` strategy. `matchLabelKeys: [pod-template-hash]` also unblocks the
  rollout, but only by letting an old and a new Pod share a node.
