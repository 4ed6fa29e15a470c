# yaml-language-server: $schema=../../lab.schema.json
id: ca-crd-author
title: Create a CustomResourceDefinition
domain: cluster-architecture
competency: Understand CRDs, install and configure operators
skills: [crds, manifests]
pages: [custom-resources]
docs:
  - title: Extend the Kubernetes API with CustomResourceDefinitions
    url: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/
    search: customresourcedefinition
    section: Create a CustomResourceDefinition
  - title: Extend the Kubernetes API with CustomResourceDefinitions
    url: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/
    search: customresourcedefinition
    section: Validation
  - title: Extend the Kubernetes API with CustomResourceDefinitions
    url: https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/
    search: customresourcedefinition
    section: Additional printer columns
difficulty: 3
minutes: 9
kubernetes: current
anywhere: true
namespace: __SPACE__
values:
  space: [shore, cape, sound]
  color: [red, amber, blue]
  most: [40, 25, 60]
  name: [north, outer, harbor]
  short: [bcn, bea]
task: |
  **Task**

  1. Create a CustomResourceDefinition for the namespaced kind `Beacon` in the API group `coast.example.com`, with
     version `v1`, plural `beacons` and short name `__SHORT__`. Ensure that:
     - `spec` and `spec.color` are required
     - `spec.color` is a string that must be `__COLOR__`, `green` or `white`
     - `spec.range` is an optional integer from 1 to __MOST__, inclusive
     - `kubectl get beacons` shows the color in a column named `COLOR`
     - the status subresource is enabled, and `status` preserves arbitrary fields
  2. Create a Beacon named `__NAME__` in namespace `__SPACE__` with the color `__COLOR__` and the range `12`.
passages:
  1: custom-resources#overview
  2: custom-resources#overview
hints:
  - items: [1]
    text: A CRD must be named `PLURAL.GROUP`. `kubectl explain crd.spec --recursive` shows the available fields.
  - items: [1]
    text: The schema goes in `spec.versions[].schema.openAPIV3Schema`. Each object in it has its own `properties` and `required` list. Restrict values with `enum`, `minimum` and `maximum`.
  - items: [1]
    text: 'Add an `additionalPrinterColumns` entry with `jsonPath: .spec.color`, and set `subresources: {status: {}}`. Give the `status` property `type: object` and `x-kubernetes-preserve-unknown-fields: true`.'
prepare:
  - kubectl create namespace __SPACE__
checks:
  - id: definition
    kind: object
    title: The CRD is established with the required settings
    why: Clients address a custom resource by its group, version, name and scope, so each of them must match.
    weight: 20
    items: [1]
    skills: [crds]
    resource: customresourcedefinitions.apiextensions.k8s.io
    name: beacons.coast.example.com
    conditions:
      - that: object.spec.names.kind == "Beacon" && ("__SHORT__" in object.spec.names.?shortNames.orValue([]))
        expect: the kind Beacon with the short name __SHORT__
        main: true
        found: object.spec.names.kind + " with " + object.spec.names.?shortNames.orValue(["no short name"]).join(", ")
      - that: object.spec.scope == "Namespaced"
        expect: scope Namespaced
        main: true
      - that: object.spec.versions.exists(v, v.name == "v1" && v.served && v.storage)
        expect: version v1, served and used for storage
        main: true
        found: object.spec.versions.map(v, v.name + " (served=" + string(v.served) + ", storage=" + string(v.storage) + ")")
      - that: object.spec.versions.exists(v, v.name == "v1" && has(v.subresources) && has(v.subresources.status))
        expect: the status subresource enabled for v1
        found: '"no status subresource"'
      - that: hasCondition(object, "Established")
        expect: the condition Established=True
        found: conditions(object).map(c, c.type + "=" + c.status)
  - id: column
    kind: object
    title: kubectl get shows a COLOR column
    why: Without a printer column, kubectl get shows only the name and age of a custom resource.
    weight: 10
    items: [1]
    skills: [crds]
    resource: customresourcedefinitions.apiextensions.k8s.io
    name: beacons.coast.example.com
    conditions:
      - that: object.spec.versions[0].?additionalPrinterColumns.orValue([]).exists(c, c.name.upperAscii() == "COLOR" && c.jsonPath.matches("^[{]?[.]spec[.]color[}]?$"))
        expect: a COLOR column that shows .spec.color
        main: true
        found: object.spec.versions[0].?additionalPrinterColumns.orValue([]).map(c, c.name + " showing " + c.jsonPath)
      - that: object.spec.versions[0].?additionalPrinterColumns.orValue([]).filter(c, c.name.upperAscii() == "COLOR").all(c, c.?priority.orValue(0) == 0)
        expect: a COLOR column in the default output
        main: true
        found: '"its priority shows it only with -o wide"'
      - that: object.spec.versions[0].?additionalPrinterColumns.orValue([]).filter(c, c.name.upperAscii() == "COLOR").all(c, c.type == "string")
        expect: a COLOR column of type string
        found: '"a column of another type, which cannot show the color"'
  - id: accepted
    kind: converge
    title: Valid Beacons are accepted
    why: A schema that is too strict makes the API server reject valid objects.
    weight: 5
    items: [1]
    skills: [crds]
    resource: beacons.coast.example.com
    namespace: __SPACE__
    first:
      - run: kubectl get customresourcedefinition beacons.coast.example.com
        expect: the CRD beacons.coast.example.com
        found: it does not exist
      - run: kubectl apply -f probe.yaml
        expect: a schema that accepts all three colors, ranges 1 and __MOST__, and a Beacon without a range
        found: at least one valid Beacon is rejected
    conditions:
      - that: objects.map(b, b.metadata.name).filter(n, n.startsWith("probe-")).sort() == ["probe-1", "probe-2", "probe-3"]
        expect: valid Beacons stored in namespace __SPACE__
        found: string(objects.filter(b, b.metadata.name.startsWith("probe-")).size()) + " of 3 valid Beacons were stored there"
  - id: status
    kind: converge
    title: The status preserves arbitrary fields
    why: The API server silently prunes fields that are not in the schema, so a controller would lose its status.
    weight: 10
    items: [1]
    skills: [crds]
    resource: beacons.coast.example.com
    namespace: __SPACE__
    first:
      - run: kubectl get customresourcedefinition beacons.coast.example.com
        expect: the CRD beacons.coast.example.com
        found: it does not exist
      - run: kubectl apply -f probe.yaml
        expect: a schema that accepts valid Beacons
        found: at least one valid Beacon is rejected
      - run: 'kubectl patch beacons.coast.example.com probe-1 -n __SPACE__ --subresource=status --type=merge -p ''{"status":{"lit":true,"seen":{"by":"a ship"}}}'''
        expect: a status subresource that accepts updates
        found: updating the status of a Beacon fails
    conditions:
      - that: objects.exists(b, b.metadata.name == "probe-1" && b.?status.?lit.orValue(false) == true && b.?status.?seen.?by.orValue("") == "a ship")
        expect: all status fields preserved
        found: '"status fields that are not in the schema are pruned"'
    onRealCluster:
      title: The schema does not prune the status
      resource: customresourcedefinitions.apiextensions.k8s.io
      name: beacons.coast.example.com
      conditions:
        - that: >-
            object.spec.versions.filter(v, v.name == "v1").map(v, v.schema.openAPIV3Schema).all(root,
            [root.?properties.?status.orValue(root)].all(s, s[?"x-kubernetes-preserve-unknown-fields"].orValue(false) || has(s.additionalProperties)))
          expect: all status fields preserved
          found: '"status fields that are not in the schema are pruned"'
  - id: refused
    kind: host
    title: Invalid Beacons are rejected
    why: Schema validation reports mistakes when an object is created, rather than later in the controller.
    weight: 35
    items: [1]
    skills: [crds]
    host: controlplane
    # Prints the fields of each Beacon that the API server does not reject as invalid.
    run:
      accepted: >-
        for fields in '' 'spec: {range: 5}' 'spec: {color: purple}' 'spec: {color: greenish}' 'spec: {color: offwhite}' 'spec: {color: GREEN}'
        'spec: {color: 7}' 'spec: {color: green, range: 0}' 'spec: {color: green, range: -3}' 'spec: {color: green, range: 2.5}'
        'spec: {color: green, range: far}' "spec: {color: green, range: $((__MOST__ + 1))}"; do
        printf 'apiVersion: coast.example.com/v1\nkind: Beacon\nmetadata: {name: invalid-sample}\n%s\n' "$fields" |
        kubectl --kubeconfig /etc/kubernetes/admin.conf create -n __SPACE__ --dry-run=server -f - 2>&1 | grep -q 'is invalid' || echo "${fields:-no spec}"; done
      definition: kubectl --kubeconfig /etc/kubernetes/admin.conf get beacons.v1.coast.example.com -n __SPACE__
    conditions:
      - that: definition.status == 0 && accepted.stdout == ""
        expect: a schema that rejects every Beacon without a valid color, or with a range outside 1 to __MOST__
        found: 'definition.status != 0 ? "version v1 of the CRD is not served" : "it does not reject a Beacon with " + accepted.stdout.split("\n")[0]'
    onRealCluster:
      title: The schema restricts the color and the range
      resource: customresourcedefinitions.apiextensions.k8s.io
      name: beacons.coast.example.com
      # A schema with one of the listed keywords can meet the task in other ways, which only a request can test.
      conditions:
        - that: >-
            object.spec.versions.filter(v, v.name == "v1").map(v, v.schema.openAPIV3Schema).all(root,
            [root.?properties.?spec.orValue({})].all(spec, [spec.?properties.?color.orValue({})].all(color,
            [root, spec, color].exists(s, s.exists(k, k in ["x-kubernetes-validations", "allOf", "anyOf", "oneOf", "not", "default"])) ||
            "spec" in root.?required.orValue([]) && "color" in spec.?required.orValue([]) &&
            (has(color.pattern) || color.?enum.orValue([]).sort() == ["__COLOR__", "green", "white"].sort()))))
          expect: a schema that requires spec and a valid color
          found: '"spec or spec.color is optional, or the color can have other values"'
        - that: >-
            object.spec.versions.filter(v, v.name == "v1").map(v, v.schema.openAPIV3Schema).all(root,
            [root.?properties.?spec.orValue({})].all(spec, [spec.?properties.?range.orValue({})].all(range,
            [root, spec, range].exists(s, s.exists(k, k in ["x-kubernetes-validations", "allOf", "anyOf", "oneOf", "not", "enum"])) ||
            double(range.?minimum.orValue(-1)) == (range.?exclusiveMinimum.orValue(false) ? 0.0 : 1.0) &&
            double(range.?maximum.orValue(-1)) == double(__MOST__) + (range.?exclusiveMaximum.orValue(false) ? 1.0 : 0.0))))
          expect: a schema that limits the range to 1 to __MOST__
          found: '"a bound is missing or different"'
  - id: beacon
    kind: object
    title: The Beacon exists with the required values
    why: A controller acts on the values in the custom resource's spec.
    weight: 20
    items: [2]
    after: [1]
    skills: [manifests]
    resource: beacons.coast.example.com
    namespace: __SPACE__
    name: __NAME__
    conditions:
      - that: object.spec.color == "__COLOR__"
        expect: color __COLOR__
        main: true
        found: object.?spec.?color.orValue("no color")
      - that: object.spec.range == 12
        expect: range 12
        main: true
        found: object.?spec.?range.orValue("no range")
exemptions:
  - {proof: findings, scripts: [status-dropped.sh], reason: Several schemas preserve the status and the check tests their effect.}
explanation: |
  The API server validates custom resources against the CRD's schema. It rejects invalid values and prunes fields that
  the schema does not define. With the status subresource enabled, `status` can be written only through the `/status`
  endpoint.
