# yaml-language-server: $schema=../../lab.schema.json
id: wl-hpa-one-container
title: Autoscale on the CPU usage of one container
domain: workloads-scheduling
competency: Configure workload autoscaling
skills: [autoscaling]
pages: [autoscaling]
docs:
  - title: Horizontal Pod Autoscaling
    url: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
    search: horizontal pod autoscaling
    section: Container resource metrics
  - title: Horizontal Pod Autoscaling
    url: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
    search: horizontal pod autoscaling
    section: Configurable scaling behavior
  - title: HorizontalPodAutoscaler Walkthrough
    url: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/
    search: hpa walkthrough
    section: Autoscaling on multiple metrics and custom metrics
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [regatta, velodrome]
  max: [9, 7]
  target: [65, 55]
  step: [2, 3]
task: |
  **Context**

  The Deployment `broadcast` in namespace `__NS__` streams live events. Removing a Pod disconnects its viewers.

  **Task**

  Create a HorizontalPodAutoscaler named `broadcast` for this Deployment:

  1. Keep between 2 and __MAX__ replicas.
  2. Target an average CPU utilization of __TARGET__% for the container `encoder` only, ignoring the other container.
  3. Limit scale-up to __STEP__ Pods every 60 seconds.
  4. Disable scale-down completely.

  Do not change the Deployment's Pod template.
passages:
  1: autoscaling#overview
  2: autoscaling#scale-on-one-container-or-in-one-direction
  3: autoscaling#overview
  4: autoscaling#scale-on-one-container-or-in-one-direction
hints:
  - items: [2]
    text: '`kubectl explain hpa.spec.metrics` lists the metric types. `Resource` measures the whole Pod.'
  - items: [2, 3, 4]
    text: Use the metric type `ContainerResource`, and configure both directions under `spec.behavior`.
  - items: [3, 4]
    text: '`scaleUp` needs one policy of the type `Pods`. `selectPolicy: Disabled` turns off a direction.'
prepare:
  - kubectl create -f broadcast.yaml
checks:
  - id: range
    kind: converge
    title: The autoscaler manages the Deployment within the required range
    why: An autoscaler with a wrong target is accepted by the API server, but never scales anything.
    weight: 20
    items: [1]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    name: broadcast
    with:
      deployment: {resource: deployments.apps, namespace: __NS__, name: broadcast}
    conditions:
      - that: object.spec.scaleTargetRef.kind + " " + object.spec.scaleTargetRef.name == "Deployment broadcast"
        expect: the target Deployment broadcast
      - that: object.spec.minReplicas == 2 && object.spec.maxReplicas == __MAX__
        expect: 2 to __MAX__ replicas
        found: string(object.spec.minReplicas) + " to " + string(object.spec.maxReplicas) + " replicas"
      - that: deployment.spec.replicas >= 2
        expect: the Deployment scaled to at least 2 replicas
  - id: metric
    kind: object
    title: Only the CPU utilization of encoder is measured
    why: The utilization of a whole Pod needs a CPU request on the Pod or on every container.
    weight: 35
    items: [2]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    name: broadcast
    conditions:
      - that: size(object.spec.metrics) == 1 && object.spec.metrics.all(m, m.?containerResource.?container.orValue("") == "encoder" && m.containerResource.name == "cpu")
        expect: one metric, for the CPU usage of the container encoder
        found: 'object.spec.metrics.map(m, has(m.containerResource) ? m.containerResource.name + " of " + m.containerResource.container : "a metric of the type " + m.type)'
      - that: object.spec.metrics.all(m, m.?containerResource.?target.?averageUtilization.orValue(m.?resource.?target.?averageUtilization.orValue(0)) == __TARGET__)
        expect: an average utilization of __TARGET__%
        found: '"a different target"'
  - id: up
    kind: object
    title: Scale-up is limited as required
    why: By default, an autoscaler can double the replicas every 15 seconds, and of several policies the fastest applies.
    weight: 20
    items: [3]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    name: broadcast
    conditions:
      - that: >-
          object.spec.behavior.scaleUp.policies.exists(p, p.type == "Pods" && p.value == __STEP__ && p.periodSeconds == 60) &&
          (object.spec.behavior.scaleUp.selectPolicy == "Min" || (object.spec.behavior.scaleUp.selectPolicy == "Max" && size(object.spec.behavior.scaleUp.policies) == 1))
        expect: a limit of __STEP__ Pods every 60 seconds
        found: 'has(object.spec.behavior) ? object.spec.behavior.scaleUp.selectPolicy + ": " + object.spec.behavior.scaleUp.policies.map(p, string(p.value) + " " + p.type + " every " + string(p.periodSeconds) + " seconds").join(", ") : "the default behavior"'
  - id: down
    kind: object
    title: Scale-down is disabled
    why: A stabilization window only delays a scale-down, by one hour at most.
    weight: 20
    items: [4]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    name: broadcast
    conditions:
      - that: object.spec.?behavior.?scaleDown.?selectPolicy.orValue("Max") == "Disabled"
        expect: no scale-down
        found: '"scale-down is enabled"'
  - id: template
    kind: unchanged
    title: The Pod template is unchanged
    why: Changing the Pod template replaces the Pods and disconnects their viewers.
    weight: 5
    resource: deployments.apps
    namespace: __NS__
    name: broadcast
    allowRecreate: true
    fields: [spec.template]
explanation: |
  A `Resource` metric divides the usage of all containers by the sum of their requests. Here it would be `<unknown>`,
  because `captions` has no CPU request. A `ContainerResource` metric needs only the request of the container that it
  measures.
