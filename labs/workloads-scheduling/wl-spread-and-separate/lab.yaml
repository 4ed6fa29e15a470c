# yaml-language-server: $schema=../../lab.schema.json
id: wl-spread-and-separate
title: Spread Pods across zones and nodes
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [pod-placement]
pages: [topology-spread]
docs:
  - title: Pod Topology Spread Constraints
    url: https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
    search: topology spread
    section: 'Example: one topology spread constraint'
  - title: Assigning Pods to Nodes
    url: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
    search: assign pods to nodes
    section: Inter-pod affinity and anti-affinity
difficulty: 2
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [shore, reef, headland]
  app: [lighthouse, seamark, daymark]
  zone: [north, harbour]
task: |
  **Context**

  The worker nodes are in two zones, identified by the label `topology.kubernetes.io/zone`. All 4 Pods of the Deployment `__APP__` in
  namespace `__NS__` are running in the same zone.

  **Task**

  1. Add a topology spread constraint that spreads the Deployment's Pods across zones with a `maxSkew` of 1. Pods that would violate the constraint must not be scheduled.
  2. Add a Pod anti-affinity rule so that the Deployment's Pods prefer not to share a node (`kubernetes.io/hostname`), but can if necessary.
  3. Ensure that all 4 replicas are available, with 2 in each zone.
passages:
  1: topology-spread#overview
  2: topology-spread#run-at-most-one-replica-per-node
  3: topology-spread#overview
hints:
  - items: [1]
    text: See `kubectl explain pod.spec.topologySpreadConstraints`. The `whenUnsatisfiable` field determines whether the constraint is mandatory.
  - items: [1, 2]
    text: Both rules need a `labelSelector` that matches the Pods of `__APP__`. For the anti-affinity, use `preferredDuringSchedulingIgnoredDuringExecution`.
  - items: [3]
    text: 'Old Pods are counted during a rolling update, which can leave the result uneven. Add `matchLabelKeys: [pod-template-hash]` to the constraint, or scale to 0 and back to 4.'
prepare:
  - kubectl label node node01 topology.kubernetes.io/zone=__ZONE__-a
  - kubectl label node node02 topology.kubernetes.io/zone=__ZONE__-b
  - 'kubectl patch node node02 -p ''{"spec":{"unschedulable":true}}'''
  - kubectl apply -f app.yaml
  - settle
  - 'kubectl patch node node02 -p ''{"spec":{"unschedulable":false}}'''
checks:
  - id: two-and-two
    kind: converge
    title: Each zone runs 2 Pods
    why: If a zone fails, only the Pods in the other zone can keep the application available.
    weight: 30
    items: [3]
    resource: pods
    namespace: __NS__
    selector: app=__APP__
    within: 60
    conditions:
      - that: size(objects) == 4 && objects.all(p, containerStatuses(p).exists(c, c.ready))
        expect: 4 ready Pods
        found: string(objects.filter(p, containerStatuses(p).exists(c, c.ready)).size()) + " ready of " + string(size(objects))
      - that: objects.filter(p, nodeName(p) == "node01").size() == 2 && objects.filter(p, nodeName(p) == "node02").size() == 2
        expect: 2 Pods in each zone
        main: true
        found: string(objects.filter(p, nodeName(p) == "node01").size()) + " in __ZONE__-a and " + string(objects.filter(p, nodeName(p) == "node02").size()) + " in __ZONE__-b"
  - id: zones
    kind: object
    title: The topology spread constraint is configured
    why: Without a mandatory constraint, the next rollout can place all Pods in one zone again.
    weight: 35
    items: [1]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: spreadConstraints(object).exists(c, c.topologyKey == "topology.kubernetes.io/zone" && c.maxSkew == 1)
        expect: a zone constraint with a maxSkew of 1
        found: spreadConstraints(object).map(c, c.topologyKey + " with a maxSkew of " + string(c.maxSkew))
      - that: spreadConstraints(object).exists(c, c.topologyKey == "topology.kubernetes.io/zone" && c.whenUnsatisfiable == "DoNotSchedule")
        expect: a zone constraint that blocks scheduling when it cannot be satisfied
        main: true
        found: spreadConstraints(object).map(c, c.topologyKey + " with " + c.whenUnsatisfiable)
      - that: >-
          spreadConstraints(object).exists(c, c.topologyKey == "topology.kubernetes.io/zone" &&
          c.whenUnsatisfiable == "DoNotSchedule" && (has(c.labelSelector) && size(requirements(c.labelSelector)) > 0 &&
          selects(c.labelSelector, object.spec.template.metadata.labels)))
        expect: a mandatory zone constraint that selects the Pods of __APP__
        main: true
        found: '"no mandatory zone constraint has a matching labelSelector"'
  - id: hosts
    kind: object
    title: The Pod anti-affinity is configured
    why: A required anti-affinity leaves Pods Pending when there are more replicas than nodes.
    weight: 35
    items: [2]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: size(requiredTerms(object, "podAntiAffinity")) == 0
        expect: no required Pod anti-affinity
        found: '"a required Pod anti-affinity rule"'
      - that: preferredTerms(object, "podAntiAffinity").exists(p, p.podAffinityTerm.topologyKey == "kubernetes.io/hostname")
        expect: a preferred Pod anti-affinity with the topology key kubernetes.io/hostname
        found: preferredTerms(object, "podAntiAffinity").map(p, p.podAffinityTerm.topologyKey)
      - that: >-
          preferredTerms(object, "podAntiAffinity").exists(p,
          p.podAffinityTerm.topologyKey == "kubernetes.io/hostname" && (has(p.podAffinityTerm.labelSelector) &&
          size(requirements(p.podAffinityTerm.labelSelector)) > 0 && selects(p.podAffinityTerm.labelSelector,
          object.spec.template.metadata.labels)))
        expect: a preferred Pod anti-affinity that selects the Pods of __APP__
        found: '"no preferred rule for that key has a matching labelSelector"'
explanation: |
  Both rules apply only when a Pod is scheduled, and running Pods are never moved. A preferred anti-affinity only
  affects how nodes are scored. A required one would allow only two of the four Pods, one on each node. A
  `labelSelector` that matches no Pods has no effect.
