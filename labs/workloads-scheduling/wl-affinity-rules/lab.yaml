# yaml-language-server: $schema=../../lab.schema.json
id: wl-affinity-rules
title: Configure Pod affinity and weighted node affinity
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [pod-placement]
pages: [node-affinity, topology-spread]
docs:
  - title: Assigning Pods to Nodes
    url: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
    search: assign pods to nodes
    section: More practical use-cases
  - title: Assigning Pods to Nodes
    url: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
    search: assign pods to nodes
    section: Node affinity weight
difficulty: 2
minutes: 8
kubernetes: current
namespace: studio
values:
  weights: [{high: 80, low: 20}, {high: 60, low: 35}]
  nodes: [{cache_node: node01, other_node: node02}, {cache_node: node02, other_node: node01}]
task: |
  **Context**

  The namespace `studio` has the Deployments `frame-cache`, `previewer` and `renderer`. The Pod of `frame-cache` is
  sometimes moved to another node.

  **Task**

  1. Configure `previewer` so that its Pods can only be scheduled on a node that runs a Pod of `frame-cache`.
  2. Configure `renderer` to prefer nodes with the label `disk=nvme` with weight `__HIGH__`, and nodes with the label
     `power=solar` with weight `__LOW__`. Its Pods must still be able to run on nodes that have neither label.
  3. Ensure that both Deployments are fully rolled out.

  Do not modify `frame-cache`.
passages:
  1: topology-spread#run-at-most-one-replica-per-node
  2: node-affinity#overview
hints:
  - items: [1, 2]
    text: Pod affinity selects nodes by the Pods that run on them, and node affinity by their labels. See `kubectl explain pod.spec.affinity`.
  - items: [1]
    text: For `previewer`, use a required `podAffinity` term with the labels of `frame-cache` and the topology key `kubernetes.io/hostname`.
  - items: [2]
    text: For `renderer`, use two entries in `nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution`, each with a `weight` and a `preference`.
prepare:
  - kubectl label node __OTHER_NODE__ disk=nvme
  - kubectl label node __CACHE_NODE__ power=solar
  - kubectl apply -f studio.yaml
checks:
  - id: together
    kind: object
    title: previewer is required to run next to frame-cache
    why: A preferred rule is only one of several scores, so the scheduler can still choose another node.
    weight: 35
    items: [1]
    resource: deployments.apps
    namespace: studio
    name: previewer
    conditions:
      - that: requiredTerms(object, "podAffinity").exists(t, t.topologyKey == "kubernetes.io/hostname")
        expect: a mandatory rule that places the Pods on the same node as other Pods
        found: requiredTerms(object, "podAffinity").map(t, "a rule with the topology key " + t.topologyKey)
      - that: >-
          requiredTerms(object, "podAffinity").all(t, has(t.labelSelector) &&
          selects(t.labelSelector, {"app": "frame-cache"}) && requiresLabel(t.labelSelector, "app", "frame-cache"))
        expect: a selector for the Pods of frame-cache, and no others
        found: requiredTerms(object, "podAffinity").map(t, describeRequirements(t.?labelSelector.orValue({}))).flatten()
        why: The selector of a Pod affinity names the Pods to run next to, and any Pod that matches is enough.
  - id: previewer-rolled-out
    kind: converge
    title: previewer is rolled out
    why: Scheduling rules apply only to new Pods.
    weight: 5
    items: [3]
    after: [1]
    kept: true
    resource: deployments.apps
    namespace: studio
    name: previewer
    conditions:
      - that: rolloutComplete(object)
        expect: a completed rollout
        found: describeRollout(object)
  - id: follows
    kind: converge
    title: New previewer Pods follow frame-cache to another node
    why: A rule that names a node, or that selects the wrong Pods, stops working when the cache moves.
    weight: 10
    items: [1]
    first:
      - >-
        kubectl patch deployment frame-cache -n studio
        -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"__OTHER_NODE__"}}}}}'
      - sleep 20
      - kubectl patch deployment previewer -n studio -p '{"spec":{"paused":false}}'
      - kubectl scale deployment previewer -n studio --replicas=5
    resource: pods
    namespace: studio
    selector: app=previewer
    within: 10
    hold: 0
    conditions:
      - that: size(objects.filter(p, nodeName(p) == "__OTHER_NODE__" && p.spec.?affinity.?podAffinity.hasValue())) >= 3
        expect: new Pods on the node to which frame-cache has moved
        found: '"new Pods do not follow frame-cache"'
  - id: preferences
    kind: object
    title: renderer prefers nodes with disk=nvme
    why: The scheduler adds the weight of each matching term, and a term with two expressions matches only if both do.
    weight: 18
    items: [2]
    resource: deployments.apps
    namespace: studio
    name: renderer
    conditions:
      - that: >-
          preferredTerms(object, "nodeAffinity").exists(t, t.weight == __HIGH__ &&
          size(requirements(t.preference)) == 1 && t.preference.matchExpressions.all(e, e.key == "disk" &&
          e.operator == "In" && e.values == ["nvme"]))
        expect: a preference for disk=nvme with weight __HIGH__
        main: true
        found: >-
          preferredTerms(object, "nodeAffinity").map(t, describeRequirements(t.preference).join(" and ") +
          " with weight " + string(t.weight))
      - that: >-
          !(object.spec.template.spec.?nodeSelector.orValue({}).map(key, key) + nodeSelectorTerms(object).map(t,
          requirements(t).map(e, e.key)).flatten()).exists(key, key in ["disk", "power"])
        expect: Pods that can also run on a node with neither label
        found: '"a mandatory rule for these labels"'
  - id: second-preference
    kind: object
    title: renderer prefers nodes with power=solar
    why: The scheduler adds the weight of each matching term, and a term with two expressions matches only if both do.
    weight: 17
    items: [2]
    resource: deployments.apps
    namespace: studio
    name: renderer
    conditions:
      - that: >-
          preferredTerms(object, "nodeAffinity").exists(t, t.weight == __LOW__ &&
          size(requirements(t.preference)) == 1 && t.preference.matchExpressions.all(e, e.key == "power" &&
          e.operator == "In" && e.values == ["solar"]))
        expect: a preference for power=solar with weight __LOW__
        found: >-
          preferredTerms(object, "nodeAffinity").map(t, describeRequirements(t.preference).join(" and ") +
          " with weight " + string(t.weight))
  - id: renderer-rolled-out
    kind: converge
    title: renderer is rolled out
    why: Scheduling rules apply only to new Pods.
    weight: 5
    items: [3]
    kept: true
    resource: deployments.apps
    namespace: studio
    name: renderer
    within: 45
    conditions:
      - that: rolloutComplete(object)
        expect: a completed rollout
        found: describeRollout(object)
  - id: cache-kept
    kind: unchanged
    title: frame-cache is unchanged
    why: Changing the Pod template restarts the cache, which discards its contents.
    weight: 10
    resource: deployments.apps
    namespace: studio
    name: frame-cache
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: studio, name: frame-cache, allowRecreate: true}
explanation: |
  A `nodeSelector` would give `previewer` the same placement today, but not after the cache has moved. Affinity is
  evaluated only during scheduling, so running Pods do not follow the cache.

  Preferred node affinity never excludes a node. The scheduler adds the weights of the matching terms to the node's
  other scores.
