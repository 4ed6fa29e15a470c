# yaml-language-server: $schema=../../lab.schema.json
id: wl-hpa-behavior
title: Configure the scale-down behavior of an HPA
domain: workloads-scheduling
competency: Configure workload autoscaling
skills: [autoscaling]
docs:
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
  ns: [arena, fairground, museum]
  app: [turnstile, boxoffice, cloakroom]
  max: [8, 7]
  target: [60, 50, 70]
  window: [45, 60, 90]
  period: [30, 40]
task: |
  **Context**

  The Deployment `__APP__` in namespace `__NS__` receives traffic in bursts.

  **Task**

  Create a HorizontalPodAutoscaler named `__APP__` for this Deployment:

  1. Set the minimum number of replicas to 2 and the maximum to __MAX__.
  2. Target an average CPU utilization of __TARGET__%.
  3. Set the scale-down stabilization window to __WINDOW__ seconds.
  4. Limit scale-down to 1 Pod every __PERIOD__ seconds.

  Do not change the default scale-up behavior.
passages:
  1: autoscaling#overview
  2: autoscaling#overview
  3: autoscaling#overview
  4: autoscaling#overview
hints:
  - items: [1, 2]
    text: '`kubectl autoscale` sets the replica range and the CPU target. Add `--dry-run=client -o yaml` to get a manifest that you can extend.'
  - items: [3, 4]
    text: See `kubectl explain hpa.spec.behavior.scaleDown --api-version=autoscaling/v2`.
  - items: [3, 4]
    text: 'Under `spec.behavior.scaleDown`, set `stabilizationWindowSeconds` and one entry in `policies`, with `type: Pods`, `value` and `periodSeconds`.'
prepare:
  - kubectl apply -f app.yaml
  - sleep 60
checks:
  - id: numbers
    kind: converge
    title: The target and the replica range are correct
    why: The replica range and the utilization target determine how much capacity the Deployment gets under load.
    weight: 20
    items: [1]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    name: __APP__
    within: 30
    conditions:
      - that: object.spec.scaleTargetRef.kind + " " + object.spec.scaleTargetRef.name == "Deployment __APP__"
        expect: the scale target Deployment __APP__
      - that: object.spec.minReplicas == 2 && object.spec.maxReplicas == __MAX__
        expect: 2 to __MAX__ replicas
        main: true
        found: string(object.spec.minReplicas) + " to " + string(object.spec.maxReplicas)
      - that: hasCondition(object, "AbleToScale")
        expect: the condition AbleToScale=True
  - id: wave
    kind: object
    title: The autoscaler controls the number of replicas
    why: Several autoscalers for one Deployment conflict, so the replica range does not apply.
    weight: 5
    items: [1]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      autoscalers: {resource: horizontalpodautoscalers.autoscaling, namespace: __NS__}
    conditions:
      - that: autoscalers.filter(h, h.spec.scaleTargetRef.name == "__APP__").map(h, h.metadata.name) == ["__APP__"]
        expect: __APP__ as the only autoscaler of the Deployment
      - that: object.spec.replicas > 0
        expect: a Deployment with at least 1 replica
        why: An autoscaler is inactive while its Deployment has 0 replicas.
  - id: metric
    kind: object
    title: The metric is correct
    why: The autoscaler computes the number of replicas from the ratio of the current value to this target.
    weight: 25
    items: [2]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    name: __APP__
    conditions:
      - that: size(object.spec.metrics) == 1 && object.spec.metrics[0].resource.name == "cpu" && object.spec.metrics[0].resource.target.averageUtilization == __TARGET__
        expect: one metric, a CPU utilization of __TARGET__%
        found: 'object.spec.?metrics.orValue([]).map(m, has(m.resource) ? m.resource.name + (has(m.resource.target.averageUtilization) ? " utilization of " + string(m.resource.target.averageUtilization) + "%" : " average value of " + m.resource.target.?averageValue.orValue("0")) : m.type + " metric")'
  - id: calmly
    kind: object
    title: The stabilization window is set
    why: Scaling down on every short dip in load removes Pods that have to be started again for the next burst.
    weight: 20
    items: [3]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.?behavior.?scaleDown.?stabilizationWindowSeconds.orValue(300) == __WINDOW__
        expect: a scale-down stabilization window of __WINDOW__ seconds
        found: string(object.spec.?behavior.?scaleDown.?stabilizationWindowSeconds.orValue(300)) + " seconds"
  - id: ebb
    kind: object
    title: The scale-down rate is limited
    why: Removing many Pods at once leaves too little capacity if the load returns.
    weight: 25
    items: [4]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    name: __APP__
    conditions:
      - that: 'scalesLike(object, "scaleDown", [{"type": "Pods", "value": 1, "periodSeconds": __PERIOD__}], 2, __MAX__)'
        expect: a scale-down rate of 1 Pod per __PERIOD__ seconds
        found: describeScaling(object, "scaleDown")
        why: With several policies, the one that allows the largest change applies, unless selectPolicy says otherwise.
  - id: scale-up
    kind: object
    title: The scale-up behavior is unchanged
    why: A slower scale-up leaves the Deployment without enough replicas during a burst.
    weight: 5
    slight: true
    kept: true
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    conditions:
      - that: objects.all(h, scalesLike(h, "scaleUp"))
        expect: the default scale-up rate
        found: objects.map(h, describeScaling(h, "scaleUp"))
        main: true
      - that: objects.all(h, h.spec.?behavior.?scaleUp.?stabilizationWindowSeconds.orValue(0) == 0)
        expect: no scale-up stabilization window
        found: 'objects.map(h, "scaleUp.stabilizationWindowSeconds: " + string(h.spec.behavior.scaleUp.stabilizationWindowSeconds))'
        main: true
explanation: |
  When scaling down, the HorizontalPodAutoscaler uses the highest recommendation within the stabilization window, so a
  short dip in load has no effect. The default window is 300 seconds. Policies limit the rate of change, and the default
  scale-down policy removes all surplus Pods at once.
