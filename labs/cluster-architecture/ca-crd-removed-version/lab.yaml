# yaml-language-server: $schema=../../lab.schema.json
id: ca-crd-removed-version
title: Convert a custom resource to a served API version
domain: cluster-architecture
competency: Understand CRDs, install and configure operators
skills: [crds, api-discovery]
pages: [custom-resources]
docs:
  - {title: Versions in CustomResourceDefinitions, url: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/}
  - {title: kubectl explain, url: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_explain/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [slipway, landing]
  vessel: [cormorant, petrel]
  interval: [{every: 40, seconds: 2400}, {every: 25, seconds: 1500}]
given: [crossing.yaml]
task: |
  **Context**

  The CustomResourceDefinitions (CRDs) of the API group `ferry.example.com` were upgraded. The manifest
  `~/crossing.yaml` uses an API version that is no longer served.

  **Task**

  1. Write the full names of the group's CRDs that define cluster-scoped resources to `~/cluster-scoped.txt`, one per
     line.
  2. Write the storage version of the kind `Crossing`, such as `v3`, to `~/storage-version.txt`.
  3. Convert the manifest to a served version, keeping the meaning of all its settings, and create the object.

  Do not modify or delete the CRDs.
passages:
  1: custom-resources#explore-an-unfamiliar-api
  2: custom-resources#versions
  3: custom-resources#versions
hints:
  - items: [1, 2]
    text: A CRD has the fields `spec.group`, `spec.scope` and `spec.versions`. Exactly one version has `storage` set to true.
  - items: [3]
    text: '`kubectl explain crossing.spec` and `kubectl explain crossing.spec.timetable` describe the current fields.'
  - items: [3]
    text: The interval now has a different unit, and an omitted `deck` allows no cars.
prepare:
  - kubectl create -f crds.yaml
  - kubectl create namespace __NS__
checks:
  - id: scope
    kind: file
    title: cluster-scoped.txt lists the right CRDs
    why: Access to cluster-scoped resources can be granted only with a ClusterRoleBinding.
    weight: 20
    items: [1]
    skills: [api-discovery]
    path: cluster-scoped.txt
    as: names
    conditions:
      - that: value.sort() == ["piers.ferry.example.com", "tariffs.ferry.example.com"]
        expect: the full names of the cluster-scoped CRDs of the group ferry.example.com
        found: value
  - id: storage
    kind: file
    title: storage-version.txt contains the storage version
    why: Objects are written to etcd in the storage version, which need not be the version that kubectl prefers.
    weight: 20
    items: [2]
    skills: [crds]
    path: storage-version.txt
    as: word
    conditions:
      - that: value in ["v1beta2", "ferry.example.com/v1beta2"]
        expect: the version in which Crossings are stored
        found: value
  - id: crossing
    kind: object
    title: The Crossing exists with the same settings
    why: A schema accepts any valid value, even one in the wrong unit, and an optional field can be omitted silently.
    weight: 50
    items: [3]
    skills: [crds, api-discovery]
    resource: crossings.ferry.example.com
    namespace: __NS__
    name: north-sound
    conditions:
      - that: object.spec.vessel == "__VESSEL__"
        expect: the vessel __VESSEL__
        main: true
      - that: object.spec.timetable.intervalSeconds == __SECONDS__
        expect: a departure every __EVERY__ minutes
        main: true
        found: '"a departure every " + string(object.spec.timetable.intervalSeconds) + " seconds"'
      - that: object.spec.deck == "Mixed"
        expect: a crossing that allows cars
        main: true
  - id: crd
    kind: unchanged
    title: The CRDs are unchanged
    why: Serving the old version again would accept fields that the current schema discards.
    weight: 10
    resource: customresourcedefinitions.apiextensions.k8s.io
    name: crossings.ferry.example.com
    fields: [spec]
    objects:
      - {resource: customresourcedefinitions.apiextensions.k8s.io}
explanation: |
  A CRD can list several versions. Clients can use those with `served: true`, and the one with `storage: true` is
  written to etcd. That need not be the version that kubectl prefers. Changing `apiVersion` in a manifest is not enough
  if the fields have changed too.
