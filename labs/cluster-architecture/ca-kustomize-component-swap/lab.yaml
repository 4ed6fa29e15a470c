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
passages:
  1: kustomize#create-a-base
  2: autoscaling#overview
  3: kustomize#create-an-overlay
  4: kustomize#preview-and-apply
hints:
  - items: [2]
    text: '`kubectl autoscale deployment __APP__ -n __APP__-stage --dry-run=client -o yaml`, with `--min`, `--max` and `--cpu`, generates the manifest. List the new file under `resources` in the base.'
  - items: [3]
    text: Add a patch for the HorizontalPodAutoscaler to `overlays/prod/kustomization.yaml`. Preview both overlays with `kubectl kustomize` before you apply them.
  - items: [4]
    text: '`kubectl apply -k` creates and updates objects, but does not delete those that you removed from the files. Delete the ConfigMap in both namespaces yourself.'
prepare:
  - kubectl apply -f stage.yaml
  - kubectl apply -f prod.yaml
checks:
  - id: stage
    kind: file
    title: The stage overlay is applied
    why: A change to the files has no effect until the overlay is applied.
    weight: 10
    items: [4]
    after: [1, 2]
    skills: [kustomize, autoscaling]
    path: overlays/stage/kustomization.yaml
    as: kustomization
    with:
      live: {resource: horizontalpodautoscalers.autoscaling, namespace: __APP__-stage}
    conditions: &applied
      - that: >-
          built.filter(o, o.kind == "HorizontalPodAutoscaler").exists(o, live.exists(h, h.metadata.name == o.metadata.name &&
          h.spec.scaleTargetRef == o.spec.scaleTargetRef && h.spec.minReplicas == o.spec.?minReplicas.orValue(1) &&
          h.spec.maxReplicas == o.spec.maxReplicas && (has(o.spec.metrics) ? h.spec.metrics == o.spec.metrics :
          h.spec.metrics.map(m, m.resource.target.averageUtilization) == [o.spec.?targetCPUUtilizationPercentage.orValue(80)])))
        expect: the autoscaler that the overlay produces, in the cluster
        found: >-
          live.map(h, h.metadata.name + " with " + string(h.spec.minReplicas) + " to " + string(h.spec.maxReplicas) +
          " replicas and a target of " + string(h.spec.metrics[0].?resource.?target.?averageUtilization.orValue(0)) + "%")
  - id: prod
    kind: file
    title: The prod overlay is applied
    why: A change to the files has no effect until the overlay is applied.
    weight: 10
    items: [4]
    after: [1, 2]
    skills: [kustomize]
    path: overlays/prod/kustomization.yaml
    as: kustomization
    with:
      live: {resource: horizontalpodautoscalers.autoscaling, namespace: __APP__-prod}
    conditions: *applied
  - id: stage-clean
    kind: object
    title: Staging has the Deployment but not the ConfigMap
    why: kubectl apply does not delete objects that were removed from the manifests, so they remain unmanaged.
    weight: 5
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
    weight: 5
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
  - id: scaled
    kind: object
    title: Production is running
    why: An autoscaler does not scale up a Deployment that has 0 replicas.
    weight: 5
    items: [4]
    skills: [kustomize]
    resource: deployments.apps
    namespace: __APP__-prod
    name: __APP__
    kept: true
    conditions:
      - that: replicas(object).available > 0
        expect: a Deployment with available replicas
  - id: base
    kind: file
    title: The base no longer has the ConfigMap
    why: While the base lists the ConfigMap, every apply recreates it.
    weight: 15
    items: [1]
    skills: [kustomize]
    path: base/kustomization.yaml
    as: kustomization
    conditions:
      - that: '!value.?resources.orValue([]).exists(r, r.matches("(^|/)scaler.yaml$"))'
        expect: scaler.yaml removed from resources
        main: true
        found: value.?resources.orValue([])
      - that: built.all(o, o.metadata.name != "__APP__-scaler") && ["Deployment", "Service"].all(kind, built.exists(o, o.kind == kind))
        expect: a base that produces the Deployment and the Service, but not the ConfigMap
        main: true
        found: built.map(o, o.kind + " " + o.metadata.name)
  - id: base-autoscaler
    kind: file
    title: The base produces the autoscaler
    why: Kustomize ignores a file that is not listed under resources.
    weight: 15
    items: [2]
    skills: [kustomize]
    path: base/kustomization.yaml
    as: kustomization
    conditions:
      - that: value.?resources.orValue([]).exists(r, r.matches("(^|/)hpa.yaml$"))
        expect: hpa.yaml listed under resources
        main: true
        found: value.?resources.orValue([])
      - that: >-
          built.filter(o, o.kind == "HorizontalPodAutoscaler" && o.metadata.name == "__APP__").exists(h,
          h.spec.scaleTargetRef.kind == "Deployment" &&
          h.spec.scaleTargetRef.name == "__APP__" && h.spec.?minReplicas.orValue(1) == 2 && (h.spec.?targetCPUUtilizationPercentage.orValue(0) == __PERCENT__ ||
          h.spec.?metrics.orValue([]).exists(m, m.?resource.?name.orValue("") == "cpu" && m.resource.target.?averageUtilization.orValue(0) == __PERCENT__)))
        expect: a base that produces the autoscaler __APP__, with a minimum of 2 replicas and a target of __PERCENT__%
        main: true
        found: >-
          built.filter(o, o.kind == "HorizontalPodAutoscaler").map(h, h.metadata.name + " for " + h.spec.scaleTargetRef.kind + " " +
          h.spec.scaleTargetRef.name + ", with a minimum of " + string(h.spec.?minReplicas.orValue(1)) + " and a target of " +
          string(h.spec.?metrics[?0].?resource.?target.?averageUtilization.orValue(h.spec.?targetCPUUtilizationPercentage.orValue(0))) + "%")
  - id: base-file
    kind: file
    title: The autoscaler is defined in the base
    why: Shared resources belong in the base so that every overlay inherits them.
    weight: 15
    items: [2]
    skills: [kustomize, autoscaling]
    path: base/hpa.yaml
    as: yaml
    conditions:
      - that: value.kind == "HorizontalPodAutoscaler" && value.spec.maxReplicas == __MOST__
        expect: a HorizontalPodAutoscaler with maxReplicas __MOST__
        found: value.?kind.orValue("an object") + " with maxReplicas " + string(value.?spec.?maxReplicas.orValue("not set"))
      - that: size(value.spec.?metrics.orValue([])) <= 1
        expect: only one metric
  - id: overlay
    kind: file
    title: The prod overlay patches the base
    why: A copied manifest misses later changes to the base, and the next apply resets a maximum that was changed only in the cluster.
    weight: 20
    items: [3]
    after: [2]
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
explanation: |
  Resources that all environments share belong in the base, and an overlay contains only the differences. The base omits
  the Deployment's `replicas` field, so that applying it again does not override the autoscaler.
