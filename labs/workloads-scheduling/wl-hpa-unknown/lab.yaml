# yaml-language-server: $schema=../../lab.schema.json
id: wl-hpa-unknown
title: Fix an HPA that shows unknown targets
domain: workloads-scheduling
competency: Configure workload autoscaling
skills: [autoscaling, resources]
docs:
  - {title: Horizontal Pod Autoscaling, url: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/}
  - {title: HorizontalPodAutoscaler Walkthrough, url: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/}
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [exchange, bourse, market-hall]
  app: [ticker, quotes, ledgerline]
  typo: [board, server]
  sidecar: [exporter, shadow, courier]
  request: [50m, 40m, 60m]
hidesFault: true
task: |
  **Context**

  The HorizontalPodAutoscaler `__APP__` in namespace `__NS__` is meant to scale the Deployment `__APP__`, but it has never done so.
  `kubectl get hpa` shows `<unknown>` in the TARGETS column.

  **Task**

  1. Investigate and fix every problem that prevents the HorizontalPodAutoscaler from scaling the Deployment.
  2. If a container has no CPU request, set it to `__REQUEST__`.

  Do not change existing CPU requests. Do not change the metric, its target value, or the minimum and maximum number of replicas.
passages:
  1: autoscaling#common-mistakes
  2: resources#overview
symptoms:
  - {passage: autoscaling#overview, tutorial: autoscaling}
  - {items: [2], passage: resources#overview, tutorial: autoscaling}
hints:
  - items: [1]
    text: Read the conditions in the output of `kubectl describe hpa`, starting with `AbleToScale`.
  - items: [1, 2]
    text: Compare `scaleTargetRef` with the name of the Deployment. Also, CPU utilization can be calculated only if the Pod itself or every container has a CPU request.
  - items: [1, 2]
    text: Fix `spec.scaleTargetRef.name`, then run `kubectl set resources deployment NAME -c CONTAINER --requests=cpu=...` for the one container that needs it.
prepare:
  - kubectl apply -f app.yaml
  - sleep 90
checks:
  - id: active
    kind: converge
    title: The HorizontalPodAutoscaler is active
    why: An inactive HorizontalPodAutoscaler adds no replicas when the load increases.
    weight: 35
    items: [1]
    after: [2]
    skills: [autoscaling]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    name: __APP__
    within: 150
    conditions:
      - that: hasCondition(object, "AbleToScale")
        expect: the condition AbleToScale=True
        main: true
        found: conditions(object).filter(c, c.type == "AbleToScale").map(c, c.reason)
      - that: hasCondition(object, "ScalingActive")
        expect: the condition ScalingActive=True
        main: true
        found: conditions(object).filter(c, c.type == "ScalingActive").map(c, c.reason)
  - id: settings-kept
    kind: converge
    title: The autoscaler keeps its settings
    why: Other limits or another metric hide the fault instead of fixing it.
    weight: 5
    kept: true
    resource: horizontalpodautoscalers.autoscaling
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.minReplicas == 2 && object.spec.maxReplicas == 6 && object.spec.metrics.map(m, m.?resource.?name.orValue("") + " " + string(m.?resource.?target.?averageUtilization.orValue(0))) == ["cpu 70"]
        expect: the original settings, 2 to 6 replicas at 70% CPU utilization
        found: 'string(object.spec.minReplicas) + " to " + string(object.spec.maxReplicas) + " replicas at " + object.spec.metrics.map(m, m.?resource.?target.?averageUtilization.hasValue() ? string(m.resource.target.averageUtilization) + "% " + m.resource.name + " utilization" : "a target that is not a utilization").join(" and ")'
  - id: follows
    kind: converge
    title: The Deployment scales with the load
    why: Autoscaling works only if the replica count actually follows the CPU utilization of the Pods.
    weight: 35
    items: [1]
    after: [2]
    skills: [autoscaling]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      autoscaler: {resource: horizontalpodautoscalers.autoscaling, namespace: __NS__, name: __APP__}
    first:
      - sleep 60
      - run: kubectl patch deployment __APP__ -n __NS__ --patch-file rush.yaml
        expect: Deployment __APP__ with its container __APP__
        found: the Deployment is missing or was changed
    within: 240
    conditions:
      - that: object.spec.replicas == autoscaler.spec.maxReplicas
        expect: the maximum number of replicas under load
  - id: requests
    kind: object
    title: The container without a CPU request has one
    why: Utilization is a percentage of the requests, so a wrong request makes the Deployment scale too early or too late.
    weight: 20
    items: [2]
    skills: [resources]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.template.spec.containers.exists(c, c.name == "__SIDECAR__" && request(c, "cpu") == quantity("__REQUEST__"))
        expect: a CPU request of __REQUEST__ for the container that had none
        found: 'object.spec.template.spec.containers.map(c, c.name + ": " + describeResources(c))'
  - id: request-kept
    kind: object
    title: The existing CPU request is unchanged
    why: Utilization is a percentage of the requests, so a changed request also changes when the Deployment scales.
    weight: 5
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.template.spec.containers.exists(c, c.name == "__APP__" && request(c, "cpu") == quantity("80m"))
        expect: the original CPU request of 80m for container __APP__
        found: 'object.spec.template.spec.containers.map(c, c.name + ": " + describeResources(c))'
explanation: |
  The conditions of a HorizontalPodAutoscaler follow the steps of its control loop. `AbleToScale` reports on the scale
  target and `ScalingActive` on the metrics, so the second problem appears only after you fix the first. Utilization is
  a percentage of the Pod's CPU requests. Without a Pod-level request, every container needs one.
