# yaml-language-server: $schema=../../lab.schema.json
id: wl-quota-and-defaults
title: Set default resources with a LimitRange
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [resources]
pages: [quotas]
docs:
  - title: Limit Ranges
    url: https://kubernetes.io/docs/concepts/policy/limit-range/
    search: limit range
    section: LimitRange and admission checks for Pods
  - {title: Resource Quotas, url: https://kubernetes.io/docs/concepts/policy/resource-quotas/}
difficulty: 2
minutes: 7
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [guild, workshop, academy]
  app: [apprentice, journeyman, novice]
  cpu: [150, 180, 200]
task: |
  **Context**

  Namespace `__NS__` has a ResourceQuota. The Deployment `__APP__` in this namespace has no Pods.

  **Task**

  1. Create a LimitRange named `guild-defaults` in `__NS__` that gives containers a default request of `__CPU__m` CPU and `128Mi` memory, and a default limit of `300m` CPU and `256Mi` memory.
  2. Ensure that all 4 replicas of `__APP__` are available, and have the defaults of the LimitRange.
  3. With only these 4 Pods in the namespace, write the unused amount of the quota's `requests.cpu` to `~/left.txt`, as a quantity (for example, `50m`).

  Do not modify or delete the ResourceQuota. Do not set requests or limits in the Deployment.
passages:
  1: quotas#overview
  3: quotas#overview
hints:
  - items: [2]
    text: The ReplicaSet creates the Pods. Run `kubectl describe replicaset` to see why the API server rejects them.
  - items: [1]
    text: In a LimitRange item of type `Container`, `default` sets the limits and `defaultRequest` sets the requests.
  - items: [2]
    text: The ReplicaSet controller backs off after repeated failures, so run `kubectl rollout restart` instead of waiting.
  - items: [3]
    text: '`kubectl describe quota` shows the used and hard amounts.'
prepare:
  - kubectl apply -f guild.yaml
  - sleep 60
checks:
  - id: defaults
    kind: object
    title: The LimitRange sets the default requests
    why: This quota rejects every Pod without CPU and memory requests and limits, unless a LimitRange supplies defaults.
    weight: 20
    items: [1]
    resource: limitranges
    namespace: __NS__
    name: guild-defaults
    conditions:
      - that: size(object.spec.limits.filter(l, l.type == "Container")) == 1
        expect: one item of type Container
        main: true
        found: object.spec.limits.map(l, l.type)
      - that: >-
          object.spec.limits.exists(l, l.type == "Container" && quantity(l.defaultRequest.cpu) == quantity("__CPU__m") && quantity(l.defaultRequest.memory) == quantity("128Mi"))
        expect: a default request of __CPU__m CPU and 128Mi memory
        main: true
        found: object.spec.limits.filter(l, l.type == "Container").map(l, l.?defaultRequest.?cpu.orValue("no") + " CPU and " + l.?defaultRequest.?memory.orValue("no") + " memory")
  - id: default-limits
    kind: object
    title: The LimitRange sets the default limits
    why: This quota rejects every Pod without CPU and memory requests and limits, unless a LimitRange supplies defaults.
    weight: 20
    items: [1]
    resource: limitranges
    namespace: __NS__
    name: guild-defaults
    conditions:
      - that: >-
          object.spec.limits.exists(l, l.type == "Container" && quantity(l.default.cpu) == quantity("300m") && quantity(l.default.memory) == quantity("256Mi"))
        expect: a default limit of 300m CPU and 256Mi memory
        found: object.spec.limits.filter(l, l.type == "Container").map(l, l.?default.?cpu.orValue("no") + " CPU and " + l.?default.?memory.orValue("no") + " memory")
  - id: replicas
    kind: converge
    title: __APP__ runs 4 replicas with the defaults
    why: The API server accepts a Deployment even if it rejects all of the Deployment's Pods.
    weight: 25
    items: [2]
    after: [1]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    within: 120
    with:
      ranges: {resource: limitranges, namespace: __NS__}
      pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
    conditions:
      - that: replicas(object).available == 4 && object.spec.replicas == 4
        expect: 4 available replicas
        found: replicas(object).available
      - that: >-
          ranges.exists(r, r.spec.limits.exists(l, l.type == "Container" && ownedPods(object, pods).all(p, p.spec.containers.all(c,
          c.resources.requests == l.defaultRequest && c.resources.limits == l.default))))
        expect: Pods with the default requests and limits of the LimitRange
        found: ownedPods(object, pods).map(p, describeResources(p.spec.containers[0])).distinct()
  - id: template-kept
    kind: object
    title: The Deployment sets no requests or limits
    why: Values in the Pod template override the defaults of the namespace.
    weight: 5
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.template.spec.containers.all(c, size(c.?resources.?requests.orValue({})) == 0 && size(c.?resources.?limits.orValue({})) == 0)
        expect: no requests or limits in the Deployment's Pod template
        found: object.spec.template.spec.containers.map(c, describeResources(c))
  - id: quota-kept
    kind: unchanged
    title: The ResourceQuota is unchanged
    why: The quota keeps one namespace from consuming capacity that other namespaces need.
    weight: 10
    resource: resourcequotas
    namespace: __NS__
    name: guild-budget
    fields: [spec]
    objects:
      - {resource: resourcequotas, namespace: __NS__, name: guild-budget}
  - id: left
    kind: file
    title: left.txt contains the unused CPU quota
    why: The unused quota determines whether the additional Pods of the next rolling update are admitted.
    weight: 20
    items: [3]
    after: [1, 2]
    path: left.txt
    as: word
    conditions:
      - that: isQuantity(value) && quantity(value) == quantity(string(1000 - 4 * __CPU__) + "m")
        expect: the unused amount of requests.cpu with 4 Pods running
        found: value
explanation: |
  The API server rejects a Pod that lacks a CPU or memory request or limit that a ResourceQuota covers. A
  LimitRange fills in the missing values during admission, before the quota is checked. It does not change existing
  Pods.
