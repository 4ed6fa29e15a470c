# yaml-language-server: $schema=../../lab.schema.json
id: ca-kustomize-component-swap
title: Add an autoscaler to a Kustomize base
domain: cluster-architecture
competency: Use Helm and Kustomize to install cluster components
skills: [kustomize, autoscaling]
pages: [kustomize, autoscaling]
docs:
  - title: Declarative Management of Kubernetes Objects Using Kustomize
    url: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
    search: kustomize
    section: Customizing
  - title: HorizontalPodAutoscaler Walkthrough
    url: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/
    search: hpa walkthrough
    section: Autoscaling on multiple metrics and custom metrics
difficulty: 2
minutes: 7
kubernetes: current
anywhere: true
values:
  app: [loom, shuttle, spindle]
  most: [4, 3]
  prodmost: [6, 8, 7]
  percent: [50, 60, 65]
given:
  [base/kustomization.yaml, base/deployment.yaml, base/service.yaml, base/scaler.yaml, overlays/stage/kustomization.yaml, overlays/prod/kustomization.yaml]
task: |
  **Context**

  The Deployment `__APP__` runs in the namespaces `__APP__-stage` and `__APP__-prod`. It is managed with the Kustomize
  base `~/base` and the overlays `~/overlays/stage` and `~/overlays/prod`.

  **Task**

  1. Remove the obsolete ConfigMap `__APP__-scaler` from the base.
  2. Add a HorizontalPodAutoscaler named `__APP__` to the base, in `~/base/hpa.yaml`. It must scale the Deployment
     between 2 and __MOST__ replicas, with a target average CPU utilization of __PERCENT__%.
  3. Patch the maximum to __PRODMOST__ replicas in the `prod` overlay.
  4. Apply both overlays. Ensure that the ConfigMap no longer exists in either namespace and that the Deployments are
     still running.
hints:
  - '`kubectl autoscale deployment __APP__ -n __APP__-stage --dry-run=client -o yaml`, with `--min`, `--max` and `--cpu`, generates the manifest. List the new file under `resources` in the base.'
  - Add a patch for the HorizontalPodAutoscaler to `overlays/prod/kustomization.yaml`. Preview both overlays with `kubectl kustomize` before you apply them.
  - '`kubectl apply -k` creates and updates objects, but does not delete those that you removed from the files. Delete the ConfigMap in both namespaces yourself.'
prepare:
  - kubectl apply -f stage.yaml
  - kubectl apply -f prod.yaml
checks:
  - id: stage
    kind: object
    title: The staging autoscaler has the required settings
    why: Staging must use the same autoscaler as production so that its behavior is tested first.
    weight: 20
    items: [2, 4]
    skills: [kustomize, autoscaling]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __APP__-stage
    name: __APP__
    conditions:
      - that: object.spec.scaleTargetRef.kind == "Deployment" && object.spec.scaleTargetRef.name == "__APP__"
        expect: the Deployment __APP__ as the scale target
        main: true
        found: object.spec.scaleTargetRef.kind + " " + object.spec.scaleTargetRef.name
      - that: object.spec.minReplicas == 2
        expect: minReplicas 2
        main: true
      - that: object.spec.maxReplicas == __MOST__
        expect: maxReplicas __MOST__
        main: true
      - that: object.spec.?metrics.orValue([]).map(m, m.?resource.?name.orValue("") + " " + string(m.?resource.?target.?averageUtilization.orValue(0))) == ["cpu __PERCENT__"]
        expect: a target CPU utilization of __PERCENT__%
        main: true
        found: 'object.spec.?metrics.orValue([]).map(m, m.?resource.?target.?averageUtilization.hasValue() ? m.resource.name + " at " + string(m.resource.target.averageUtilization) + "%" : "a metric without a utilization target")'
  - id: prod
    kind: object
    title: The production autoscaler has the higher maximum
    why: maxReplicas limits how much load production can handle.
    weight: 20
    items: [3, 4]
    skills: [kustomize]
    resource: horizontalpodautoscalers.autoscaling
    namespace: __APP__-prod
    name: __APP__
    conditions:
      - that: object.spec.scaleTargetRef.kind == "Deployment" && object.spec.scaleTargetRef.name == "__APP__" && object.spec.minReplicas == 2
        expect: the Deployment __APP__ as the scale target, with minReplicas 2
        found: object.spec.scaleTargetRef.kind + " " + object.spec.scaleTargetRef.name + ", with minReplicas " + string(object.spec.minReplicas)
      - that: object.spec.maxReplicas == __PRODMOST__
        expect: maxReplicas __PRODMOST__
        main: true
      - that: object.spec.?metrics.orValue([]).map(m, m.?resource.?name.orValue("") + " " + string(m.?resource.?target.?averageUtilization.orValue(0))) == ["cpu __PERCENT__"]
        expect: a target CPU utilization of __PERCENT__%
        found: 'object.spec.?metrics.orValue([]).map(m, m.?resource.?target.?averageUtilization.hasValue() ? m.resource.name + " at " + string(m.resource.target.averageUtilization) + "%" : "a metric without a utilization target")'
  - id: stage-clean
    kind: object
    title: Staging has the Deployment but not the ConfigMap
    why: kubectl apply does not delete objects that were removed from the manifests, so they remain unmanaged.
    weight: 15
    items: [4]
    skills: [kustomize]
    resource: deployments.apps
    namespace: __APP__-stage
    name: __APP__
    with:
      configs: {resource: configmaps, namespace: __APP__-stage}
    conditions:
      - that: configs.all(c, c.metadata.name != "__APP__-scaler")
        expect: no ConfigMap __APP__-scaler
        found: '"the ConfigMap still exists"'
      - that: replicas(object).available > 0
        expect: a Deployment with available replicas
  - id: prod-clean
    kind: object
    title: Production has the Deployment but not the ConfigMap
    why: kubectl apply does not delete objects that were removed from the manifests, so they remain unmanaged.
    weight: 15
    items: [4]
    skills: [kustomize]
    resource: deployments.apps
    namespace: __APP__-prod
    name: __APP__
    with:
      configs: {resource: configmaps, namespace: __APP__-prod}
    conditions:
      - that: configs.all(c, c.metadata.name != "__APP__-scaler")
        expect: no ConfigMap __APP__-scaler
        found: '"the ConfigMap still exists"'
  - id: base
    kind: file
    title: The base lists the correct resources
    why: If the base does not match the cluster, the next apply recreates the ConfigMap or omits the autoscaler.
    weight: 10
    items: [1, 2]
    skills: [kustomize]
    path: base/kustomization.yaml
    as: kustomization
    conditions:
      - that: value.?resources.orValue([]).exists(r, r.matches("(^|/)hpa.yaml$"))
        expect: hpa.yaml listed under resources
        main: true
        found: value.?resources.orValue([])
      - that: '!value.?resources.orValue([]).exists(r, r.matches("(^|/)scaler.yaml$"))'
        expect: scaler.yaml removed from resources
        main: true
        found: value.?resources.orValue([])
      - that: built.all(o, o.metadata.name != "__APP__-scaler") && ["Deployment", "Service"].all(kind, built.exists(o, o.kind == kind))
        expect: a base that produces the Deployment and the Service, but not the ConfigMap
        main: true
        found: built.map(o, o.kind + " " + o.metadata.name)
      - that: >-
          built.filter(o, o.kind == "HorizontalPodAutoscaler" && o.metadata.name == "__APP__").exists(h,
          h.spec.scaleTargetRef.name == "__APP__" && h.spec.?minReplicas.orValue(1) == 2 && (h.spec.?targetCPUUtilizationPercentage.orValue(0) == __PERCENT__ ||
          h.spec.?metrics.orValue([]).exists(m, m.?resource.?name.orValue("") == "cpu" && m.resource.target.?averageUtilization.orValue(0) == __PERCENT__)))
        expect: a base that produces the autoscaler __APP__, with a minimum of 2 replicas and a target of __PERCENT__%
        main: true
        found: '"no autoscaler with these settings"'
  - id: base-file
    kind: file
    title: The autoscaler is defined in the base
    why: Shared resources belong in the base so that every overlay inherits them.
    weight: 5
    items: [2]
    skills: [kustomize, autoscaling]
    path: base/hpa.yaml
    as: yaml
    conditions:
      - that: value.kind == "HorizontalPodAutoscaler" && value.spec.maxReplicas == __MOST__
        expect: a HorizontalPodAutoscaler with maxReplicas __MOST__
        found: value.?kind.orValue("an object") + " with maxReplicas " + string(value.?spec.?maxReplicas.orValue("not set"))
  - id: overlay
    kind: file
    title: The prod overlay patches the base
    why: A copied manifest misses later changes to the base, and the next apply resets a maximum that was changed only in the cluster.
    weight: 10
    items: [3]
    skills: [kustomize]
    path: overlays/prod/kustomization.yaml
    as: kustomization
    conditions:
      - that: value.?resources.orValue([]).exists(r, r.matches("(^|/)base/?$"))
        expect: the base listed under resources
        main: true
        found: value.?resources.orValue([])
      - that: built.filter(o, o.kind == "HorizontalPodAutoscaler" && o.metadata.name == "__APP__").map(h, h.spec.maxReplicas) == [__PRODMOST__]
        expect: a prod overlay that produces the autoscaler with maxReplicas __PRODMOST__
        main: true
  - id: scaled
    kind: converge
    title: Production runs at least 2 replicas
    why: With fewer than two replicas, losing one Pod or node causes an outage.
    weight: 5
    items: [4]
    skills: [kustomize]
    resource: deployments.apps
    namespace: __APP__-prod
    name: __APP__
    within: 120
    conditions:
      - that: replicas(object).available >= 2
        expect: at least 2 available replicas
        found: replicas(object).available
explanation: |
  Resources that all environments share belong in the base, and an overlay contains only the differences. The base omits
  the Deployment's `replicas` field, so that applying it again does not override the autoscaler.
