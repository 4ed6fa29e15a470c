# yaml-language-server: $schema=../../lab.schema.json
id: ca-crd-list-explain
title: List CRDs and document a custom field
domain: cluster-architecture
competency: Understand CRDs, install and configure operators
skills: [api-discovery, crds]
pages: [custom-resources]
docs:
  - {title: Custom Resources, url: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/}
  - {title: kubectl explain, url: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_explain/}
difficulty: 1
minutes: 4
kubernetes: current
values:
  field: [schedule, timetable, rhythm]
  description: [Times of day at which the valves open., Hours and days when the pump runs., How often the taps are turned on.]
task: |
  **Context**

  Several CustomResourceDefinitions (CRDs) are installed in the cluster.

  **Task**

  1. List only the CRDs of the API group `orchard.example.com` in kubectl's default output format, and save the list to
     `~/crds.txt`.
  2. Using kubectl, extract the documentation (type and description) of only the field `spec.irrigation.__FIELD__` of the
     kind `Plot` in that group. Save it to `~/field.txt`.
passages:
  1: custom-resources#explore-an-unfamiliar-api
  2: custom-resources#explore-an-unfamiliar-api
hints:
  - items: [1]
    text: '`kubectl get crd` lists all CRDs. Each name ends with the API group.'
  - items: [1]
    text: Two of the groups differ by only one letter. Make your `grep` pattern match the whole group name.
  - items: [2]
    text: Run `kubectl explain plots.spec.irrigation.__FIELD__`. More than one group has a kind named Plot, so add `--api-version=orchard.example.com/v1`.
prepare:
  - kubectl apply -f bundle.yaml
checks:
  - id: list
    kind: file
    title: crds.txt lists the CRDs of the group
    why: API groups with similar names belong to different applications, so the list must match the group exactly.
    weight: 50
    items: [1]
    skills: [crds]
    path: crds.txt
    as: lines
    with:
      crds: {resource: customresourcedefinitions.apiextensions.k8s.io}
    conditions:
      - that: >-
          value.filter(l, !l.startsWith("NAME")).map(l, l.split(" ")[0].replace("customresourcedefinition.apiextensions.k8s.io/", "")).sort() ==
          crds.filter(c, c.spec.group == "orchard.example.com").map(c, c.metadata.name).sort()
        expect: the CRDs of orchard.example.com, one per line
        found: value.filter(l, !l.startsWith("NAME")).map(l, l.split(" ")[0])
      - that: value.all(l, l.startsWith("NAME") || l.matches("^[^/ ]+ .*[0-9]{4}-[0-9]{2}-[0-9]{2}T"))
        expect: kubectl's default output format
        found: '"a list without the default columns"'
  - id: field
    kind: file
    title: field.txt documents the field
    why: Kinds with the same name in different API groups have different schemas.
    weight: 50
    items: [2]
    skills: [api-discovery]
    path: field.txt
    as: lines
    conditions:
      - that: value.join(" ").contains("__DESCRIPTION__")
        expect: the description of spec.irrigation.__FIELD__
        main: true
        found: '"field.txt does not contain that description"'
      - that: value.join(" ").lowerAscii().contains("string")
        expect: the type of spec.irrigation.__FIELD__
        main: true
        found: '"field.txt does not contain that type"'
      - that: '!value.join(" ").matches("Lit(re|er)s (for one|per) square") && !value.join(" ").contains("Where the water is taken from")'
        expect: the documentation of this field only
        found: '"field.txt also documents other fields"'
exemptions:
  - {proof: findings, scripts: [names-only.sh], reason: Only the format of the file differs.}
explanation: |
  The API server publishes the schema of a CRD in the same way as for built-in kinds, so `kubectl explain` works for
  custom resources too. If several groups define the same kind, `kubectl explain plot` picks one of them without a
  warning.
