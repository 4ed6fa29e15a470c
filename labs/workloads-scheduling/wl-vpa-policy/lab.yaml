# yaml-language-server: $schema=../../lab.schema.json
id: wl-vpa-policy
title: Configure a VerticalPodAutoscaler
domain: workloads-scheduling
competency: Configure workload autoscaling
skills: [autoscaling, resources, api-discovery]
pages: [autoscaling]
docs:
  - title: Vertical Pod Autoscaling
    url: https://kubernetes.io/docs/concepts/workloads/autoscaling/vertical-pod-autoscale/
    search: vertical pod autoscaling
    section: Resource policies
difficulty: 2
minutes: 7
kubernetes: current
profile: solo
namespace: pottery
values:
  update:
    - {mode: Initial, behavior: 'Apply recommendations only when a Pod is created, never to running Pods.'}
    - {mode: InPlaceOrRecreate, behavior: 'Resize running Pods in place, and evict them only if that is not possible.'}
  bounds: [{cpu: 50, memory: 512}, {cpu: 75, memory: 768}]
  agent: [thermometer, exporter]
task: |
  **Context**

  The CRDs of the Vertical Pod Autoscaler are installed. Its controllers will be installed later, so there are no
  recommendations yet.

  **Task**

  Create a VerticalPodAutoscaler named `kiln` in namespace `pottery` for the Deployment `kiln`, and configure it as follows:

  1. __BEHAVIOR__
  2. For the container `controller`, keep the recommended CPU between `__CPU__m` and `1`, and the memory between `64Mi` and `__MEMORY__Mi`.
  3. Exclude the container `__AGENT__` from autoscaling.

  Do not modify the Deployment.
passages:
  1: autoscaling#vertical-pod-autoscaling
  2: autoscaling#vertical-pod-autoscaling
  3: autoscaling#vertical-pod-autoscaling
hints:
  - items: [1, 2, 3]
    text: '`kubectl explain vpa.spec --recursive` lists the fields, and `kubectl explain vpa.spec.updatePolicy.updateMode` describes the modes.'
  - items: [2, 3]
    text: '`resourcePolicy.containerPolicies` has one entry for each container. A container without an entry is scaled without any bounds.'
  - items: [1, 2, 3]
    text: 'Use `updateMode: __MODE__`, `minAllowed` and `maxAllowed` for `controller`, and `mode: "Off"` for `__AGENT__`. Without the quotes, YAML reads `Off` as a boolean.'
prepare:
  - kubectl apply -f https://raw.githubusercontent.com/kubernetes/autoscaler/vpa-release-1.7/vertical-pod-autoscaler/deploy/vpa-v1-crd-gen.yaml
  - kubectl apply -f pottery.yaml
checks:
  - id: target
    kind: object
    title: The VerticalPodAutoscaler targets the Deployment
    why: The autoscaler finds its Pods through the selector of the workload in targetRef.
    weight: 15
    items: [1]
    skills: [autoscaling, api-discovery]
    resource: verticalpodautoscalers.autoscaling.k8s.io
    namespace: pottery
    name: kiln
    conditions:
      - that: object.spec.targetRef.?apiVersion.orValue("") + " " + object.spec.targetRef.kind + " " + object.spec.targetRef.name == "apps/v1 Deployment kiln"
        expect: the target apps/v1 Deployment kiln
  - id: mode
    kind: object
    title: Recommendations are applied as required
    why: The update mode determines whether running Pods are left alone, resized or evicted.
    weight: 25
    items: [1]
    skills: [autoscaling]
    resource: verticalpodautoscalers.autoscaling.k8s.io
    namespace: pottery
    name: kiln
    conditions:
      - that: object.spec.?updatePolicy.?updateMode.orValue("the default mode") == "__MODE__"
        expect: the update mode that the task describes
  - id: bounds
    kind: object
    title: The recommendations have the required minimum
    why: Without bounds, a recommendation can starve the container or exceed the capacity of every node.
    weight: 15
    items: [2]
    skills: [autoscaling, resources]
    resource: verticalpodautoscalers.autoscaling.k8s.io
    namespace: pottery
    name: kiln
    conditions:
      - that: >-
          [["controller", "*"].map(name, object.spec.?resourcePolicy.?containerPolicies.orValue([]).filter(p,
          p.?containerName.orValue("") == name)).flatten()[0]].all(p, sameQuantity(p.minAllowed.cpu, "__CPU__m") &&
          sameQuantity(p.minAllowed.memory, "64Mi"))
        expect: a minimum of __CPU__m CPU and 64Mi of memory for controller
        main: true
        found: >-
          (["controller", "*"].map(name, object.spec.?resourcePolicy.?containerPolicies.orValue([]).filter(p,
          p.?containerName.orValue("") == name)).flatten().map(p,
          "CPU " + string(p.?minAllowed.?cpu.orValue("not set")) + ", memory " + string(p.?minAllowed.?memory.orValue("not set"))) +
          ["no policy for this container"])[0]
      - that: >-
          [["controller", "*"].map(name, object.spec.?resourcePolicy.?containerPolicies.orValue([]).filter(p,
          p.?containerName.orValue("") == name)).flatten()[?0].orValue({})].all(p,
          p.?mode.orValue("Auto") == "Auto" && ["cpu", "memory"].all(r, r in p.?controlledResources.orValue([r])))
        expect: autoscaling of both CPU and memory for controller
        found: '"the policy turns off one or both"'
  - id: maximum
    kind: object
    title: The recommendations have the required maximum
    why: Without bounds, a recommendation can starve the container or exceed the capacity of every node.
    weight: 15
    items: [2]
    skills: [autoscaling, resources]
    resource: verticalpodautoscalers.autoscaling.k8s.io
    namespace: pottery
    name: kiln
    conditions:
      - that: >-
          [["controller", "*"].map(name, object.spec.?resourcePolicy.?containerPolicies.orValue([]).filter(p,
          p.?containerName.orValue("") == name)).flatten()[0]].all(p, sameQuantity(p.maxAllowed.cpu, "1") &&
          sameQuantity(p.maxAllowed.memory, "__MEMORY__Mi"))
        expect: a maximum of 1 CPU and __MEMORY__Mi of memory for controller
        found: >-
          (["controller", "*"].map(name, object.spec.?resourcePolicy.?containerPolicies.orValue([]).filter(p,
          p.?containerName.orValue("") == name)).flatten().map(p,
          "CPU " + string(p.?maxAllowed.?cpu.orValue("not set")) + ", memory " + string(p.?maxAllowed.?memory.orValue("not set"))) +
          ["no policy for this container"])[0]
  - id: excluded
    kind: object
    title: __AGENT__ is excluded
    why: A container without a policy is scaled like any other, so leaving it out does not exclude it.
    weight: 20
    items: [3]
    skills: [autoscaling]
    resource: verticalpodautoscalers.autoscaling.k8s.io
    namespace: pottery
    name: kiln
    conditions:
      - that: >-
          [["__AGENT__", "*"].map(name, object.spec.?resourcePolicy.?containerPolicies.orValue([]).filter(p,
          p.?containerName.orValue("") == name)).flatten()[?0].orValue({})].all(p,
          p.?mode.orValue("Auto") == "Off" || size(p.?controlledResources.orValue(["cpu"])) == 0)
        expect: no autoscaling for __AGENT__
        found: '"the container is scaled"'
  - id: deployment-kept
    kind: unchanged
    title: The Deployment is unchanged
    why: The autoscaler changes the requests of Pods, so the Pod template needs no change.
    weight: 10
    resource: deployments.apps
    namespace: pottery
    name: kiln
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: pottery, name: kiln, allowRecreate: true}
explanation: |
  A VerticalPodAutoscaler adjusts the resource requests of containers, whereas a HorizontalPodAutoscaler adjusts the
  number of replicas. Each entry of `containerPolicies` applies to one container, or with the name `*` to all containers
  without an entry.
