# yaml-language-server: $schema=../../lab.schema.json
id: ca-kustomize-overlay
title: Create a Kustomize overlay for production
domain: cluster-architecture
competency: Use Helm and Kustomize to install cluster components
skills: [kustomize]
pages: [kustomize]
docs:
  - title: Declarative Management of Kubernetes Objects Using Kustomize
    url: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
    search: kustomize
    section: Bases and Overlays
  - title: Declarative Management of Kubernetes Objects Using Kustomize
    url: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/
    search: kustomize
    section: Customizing
difficulty: 2
minutes: 7
kubernetes: current
anywhere: true
namespace: __SPACE__
values:
  space: [prod-line, print-hall]
  prefix: [p-, prod-, live-]
  replicas: [4, 3]
  tag: ['1.29', 1.29-alpine]
  limit: [96Mi, 128Mi, 160Mi]
given: [base/kustomization.yaml, base/deployment.yaml, base/service.yaml, overlays/stage/kustomization.yaml]
task: |
  **Context**

  `~/base` is the Kustomize base for the application `press`. The overlay `~/overlays/stage` is deployed in namespace
  `stage-line`.

  **Task**

  1. Create the overlay `~/overlays/prod/kustomization.yaml` from the base. It must:
     - use the existing namespace `__SPACE__` and the name prefix `__PREFIX__`
     - run __REPLICAS__ replicas with the image `nginx:__TAG__`
     - add the label `tier=prod` to all resources and to the Pods
     - set the container's memory limit to `__LIMIT__` and keep its requests
  2. Apply the overlay. Ensure that the Service routes to all of the new Pods.

  Do not modify the base, the `stage` overlay or the resources in `stage-line`.
passages:
  1: kustomize#create-an-overlay
  2: kustomize#preview-and-apply
hints:
  - items: [1]
    text: '`kubectl kustomize overlays/stage` prints what an overlay generates without applying it. Use it to preview your own overlay too.'
  - items: [1]
    text: 'Most of the changes have their own field: `namespace`, `namePrefix`, `replicas`, `images` and `labels`. Only the memory limit needs a patch.'
  - items: [1]
    text: 'Use `labels: [{pairs: {tier: prod}, includeTemplates: true}]`. In the patch, target the Deployment by its name in the base, `press`, without the prefix.'
prepare:
  - kubectl create namespace stage-line
  - kubectl create namespace __SPACE__
  - kubectl apply -f stage.yaml
checks:
  - id: deployment
    kind: file
    title: The Deployment matches the overlay
    why: A difference between the cluster and the overlay is lost at the next apply.
    weight: 20
    items: [2]
    after: [1]
    path: overlays/prod/kustomization.yaml
    as: kustomization
    with:
      deployments: {resource: deployments.apps}
    conditions:
      - that: >-
          built.filter(o, o.kind == "Deployment").exists(o, deployments.exists(d, d.metadata.name == o.metadata.name &&
          d.metadata.namespace == o.metadata.?namespace.orValue(d.metadata.namespace) && d.spec.replicas == o.spec.?replicas.orValue(1) &&
          d.spec.template.metadata.labels == o.spec.template.metadata.labels && size(allContainers(d)) == size(allContainers(o)) &&
          allContainers(o).all(c, allContainers(d).exists(live, live.image == c.image && envFrom(live) == envFrom(c) && limit(live,
          "memory") == limit(c, "memory") && ["cpu", "memory"].all(r, request(live, r) == request(c,
          r))))))
        expect: the Deployment that the overlay produces, in the cluster
        found: >-
          deployments.filter(d, d.metadata.namespace == "__SPACE__").map(d, d.metadata.name + " with " + string(d.spec.replicas) +
          " replicas of " + mainContainer(d, "press").image + ", " + describeResources(mainContainer(d,
          "press")))
  - id: others
    kind: file
    title: All objects of the overlay are applied
    why: A container cannot start if the ConfigMap that it references does not exist under that name.
    weight: 5
    items: [2]
    after: [1]
    path: overlays/prod/kustomization.yaml
    as: kustomization
    with:
      deployments: {resource: deployments.apps}
      services: {resource: services}
      configs: {resource: configmaps}
    conditions:
      - that: >-
          size(built) > 0 && built.filter(o, o.kind in ["ConfigMap", "Deployment", "Service"]).all(o, (deployments + services +
          configs).exists(live, live.kind == o.kind && live.metadata.name == o.metadata.name &&
          live.metadata.namespace == o.metadata.?namespace.orValue(live.metadata.namespace) &&
          live.?data.orValue({}) == o.?data.orValue({}) && live.metadata.?labels.?tier.orValue("") == o.metadata.?labels.?tier.orValue("")))
        expect: the objects that the overlay produces, with their labels and data
        found: >-
          (deployments + services + configs).filter(o, o.metadata.namespace == "__SPACE__" &&
          o.metadata.name != "kube-root-ca.crt").map(o, o.kind + " " + o.metadata.name + " (tier: " +
          o.metadata.?labels.?tier.orValue("not set") + ")")
  - id: reached
    kind: converge
    title: The Pods are available behind the Service
    why: A Service whose selector does not match the Pods has no endpoints, even though the Pods are healthy.
    weight: 10
    items: [2]
    after: [1]
    resource: deployments.apps
    namespace: __SPACE__
    with:
      slices: {resource: endpointslices.discovery.k8s.io, namespace: __SPACE__}
    within: 90
    conditions:
      - that: >-
          objects.exists(d, d.metadata.name.endsWith("press") && rolloutComplete(d) && size(endpoints(slices.filter(s,
          s.metadata.labels["kubernetes.io/service-name"] == d.metadata.name)).filter(e, e.ready &&
          e.pod.startsWith(d.metadata.name))) == d.spec.replicas)
        expect: all replicas available, and ready endpoints of the Service
        found: >-
          objects.map(d, d.metadata.name + ": " + describeRollout(d)) + [string(size(endpoints(slices).filter(e, e.ready))) +
          " ready endpoints"]
  - id: overlay
    kind: file
    title: The overlay uses the base, the namespace and the prefix
    why: A copy of the base misses later changes to it, so the environments drift apart.
    weight: 9
    items: [1]
    path: overlays/prod/kustomization.yaml
    as: kustomization
    conditions:
      - that: (value.?resources.orValue([]) + value.?bases.orValue([])).exists(r, r.matches("(^|/)base/?$"))
        expect: the base listed under resources
        main: true
        found: value.?resources.orValue([])
      - that: >-
          ["ConfigMap", "Deployment", "Service"].all(kind, built.exists(o, o.kind == kind)) &&
          built.all(o, o.kind == "Namespace" || o.metadata.?namespace.orValue("") == "__SPACE__" && o.metadata.name.startsWith("__PREFIX__"))
        expect: an overlay that puts all resources in namespace __SPACE__, with the prefix __PREFIX__
        main: true
        found: built.map(o, o.kind + " " + o.metadata.name + " in " + o.metadata.?namespace.orValue("no namespace"))
  - id: overlay-replicas
    kind: file
    title: The overlay sets the number of replicas
    why: A change that is not in the overlay is lost when the overlay is applied again.
    weight: 8
    items: [1]
    path: overlays/prod/kustomization.yaml
    as: kustomization
    conditions:
      - that: built.filter(o, o.kind == "Deployment").map(d, d.spec.?replicas.orValue(1)) == [__REPLICAS__]
        expect: an overlay that sets __REPLICAS__ replicas
  - id: overlay-image
    kind: file
    title: The overlay sets the image
    why: A change that is not in the overlay is lost when the overlay is applied again.
    weight: 8
    items: [1]
    path: overlays/prod/kustomization.yaml
    as: kustomization
    conditions:
      - that: built.filter(o, o.kind == "Deployment").map(d, d.spec.template.spec.containers.map(c, shortImage(c.image))).flatten() == ["nginx:__TAG__"]
        expect: an overlay that sets the image nginx:__TAG__
  - id: overlay-label
    kind: file
    title: The overlay sets the label
    why: A change that is not in the overlay is lost when the overlay is applied again.
    weight: 8
    items: [1]
    path: overlays/prod/kustomization.yaml
    as: kustomization
    conditions:
      - that: >-
          built.all(o, o.metadata.?labels.?tier.orValue("") == "prod" &&
          (o.kind != "Deployment" || o.spec.template.metadata.labels.?tier.orValue("") == "prod"))
        expect: an overlay that adds the label tier=prod to all resources and to the Pods
        found: >-
          built.map(o, o.kind + ": " + o.metadata.?labels.?tier.orValue("no tier")) +
          built.filter(o, o.kind == "Deployment").map(d, "Pods: " + d.spec.template.metadata.labels.?tier.orValue("no tier"))
  - id: overlay-limit
    kind: file
    title: The overlay sets the memory limit
    why: A change that is not in the overlay is lost when the overlay is applied again.
    weight: 8
    items: [1]
    path: overlays/prod/kustomization.yaml
    as: kustomization
    conditions:
      - that: >-
          built.filter(o, o.kind == "Deployment").all(d, d.spec.template.spec.containers.all(c,
          quantity(string(c.resources.limits.memory)) == quantity("__LIMIT__") && quantity(string(c.resources.requests.memory)) == quantity("16Mi") &&
          request(c, "cpu") == quantity("10m")))
        expect: an overlay that sets the memory limit to __LIMIT__ and keeps the requests
        found: >-
          built.filter(o, o.kind == "Deployment").map(d, d.spec.template.spec.containers.map(c,
          describeResources(c))).flatten()
  - id: base-kept
    kind: unchanged
    title: base/deployment.yaml is unchanged
    why: Every overlay is built from the base, so a production setting there affects all environments.
    weight: 8
    path: base/deployment.yaml
  - id: base-list-kept
    kind: unchanged
    title: base/kustomization.yaml is unchanged
    why: A prefix or label in the base would also change the staging resources at the next apply.
    weight: 4
    path: base/kustomization.yaml
  - id: service-kept
    kind: unchanged
    title: base/service.yaml is unchanged
    why: The staging Service is generated from the same file.
    weight: 4
    path: base/service.yaml
  - id: stage-kept
    kind: unchanged
    title: The stage overlay is unchanged
    why: Production settings in the stage overlay would reach staging at the next apply.
    weight: 3
    path: overlays/stage/kustomization.yaml
  - id: stage-running
    kind: unchanged
    title: The staging Deployment and ConfigMap are unchanged
    why: Adding a new environment must not disrupt an existing one.
    weight: 3
    resource: deployments.apps
    namespace: stage-line
    name: s-press
    allowRecreate: true
    fields: [spec, metadata.labels]
    objects:
      - {namespace: stage-line, except: [services/s-press], allowRecreate: true}
  - id: stage-service
    kind: unchanged
    title: The staging Service is unchanged
    why: Staging clients depend on this Service's name, ports and selector.
    weight: 2
    resource: services
    namespace: stage-line
    name: s-press
    allowRecreate: true
    fields: [spec, metadata.labels]
    objects:
      - {resource: services, namespace: stage-line, name: s-press, allowRecreate: true}
explanation: |
  Kustomize also updates references between resources, so the Deployment automatically uses the generated ConfigMap's
  new name. The deprecated `commonLabels` adds a label to selectors too. That works for a new Deployment, but fails for
  an existing one because its selector is immutable.
