# yaml-language-server: $schema=../../lab.schema.json
id: ts-report-scripts
title: Write kubectl commands to script files
domain: troubleshooting
competency: Monitor cluster and application resource usage
skills: [output-formats, inspect-resources]
pages: [output]
docs:
  - {title: Field Selectors, url: https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/}
  - title: kubectl Quick Reference
    url: https://kubernetes.io/docs/reference/kubectl/quick-reference/
    search: kubectl quick reference
    section: Viewing and finding resources
difficulty: 1
minutes: 5
kubernetes: current
values:
  ns: [apiary, aviary]
  node: [node01, node02]
  listed:
    - {resource: pods, kind: Pod}
    - {resource: services, kind: Service}
hidesFault: false
task: |
  **Context**

  The on-call team needs two scripts. They will be run later with `bash`, without arguments, and must report the state of
  the cluster at that time. Aliases such as `k` are not available in scripts.

  **Task**

  1. Write a `kubectl` command to `~/by-age.sh` that lists the __KIND__s in all namespaces, sorted by creation time with
     the oldest first. Print one line per __KIND__ that includes its name. A header and other columns are allowed.
  2. Write a `kubectl` command to `~/on-node.sh` that prints only the names of the Pods in namespace `__NS__` that are
     assigned to the node `__NODE__`, one per line.
passages:
  1: output#sort-results
  2: output#filter-results
hints:
  - items: [1, 2]
    text: The files must contain the commands, not their output. Test them with `bash FILE`.
  - items: [1]
    text: '`--sort-by` takes a JSONPath expression, such as a field of `.metadata`.'
  - items: [2]
    text: Filter Pods with `--field-selector spec.nodeName=NODE`. `-o name` prints only their names.
prepare:
  - kubectl apply -f first.yaml
  - sleep 20
  - kubectl apply -f second.yaml
checks:
  - id: by-age
    kind: output
    title: by-age.sh lists the __KIND__s by creation time
    why: A saved list is outdated as soon as the cluster changes, whereas a command reports the current state.
    weight: 50
    items: [1]
    skills: [output-formats]
    path: by-age.sh
    # One Pod starts after newer ones, and old objects are modified last, so that no other field has the same order.
    first:
      - sleep 2
      - kubectl apply -f gated.yaml
      - sleep 2
      - kubectl apply -f later.yaml
      - sleep 2
      - kubectl patch pod night-heater -n __NS__ --type=json -p '[{"op":"remove","path":"/spec/schedulingGates"}]'
      - sleep 5
      - kubectl annotate pods,services --all -n __NS__ --overwrite example.com/inspected=true
    with:
      pods: {resource: pods}
      services: {resource: services}
    conditions:
      - that: >-
          ("__RESOURCE__" == "pods" ? pods : services).all(o, value.exists(l, o.metadata.name in l.replace("/", " ").split(" ")))
        expect: a line for each __KIND__ in all namespaces, including those created after the script was written
        found: >-
          "lines for " + string(size(("__RESOURCE__" == "pods" ? pods : services).filter(o, value.exists(l, o.metadata.name in l.replace("/", " ").split(" "))))) +
          " of " + string(size(("__RESOURCE__" == "pods" ? pods : services)))
      - that: >-
          value.map(l, ("__RESOURCE__" == "pods" ? pods : services).filter(o, o.metadata.name in l.replace("/", " ").split(" ")))
          .filter(named, size(named) == 1).map(named, named[0].metadata.creationTimestamp).isSorted()
        expect: the oldest __KIND__ first
        found: '"a newer __KIND__ is listed before an older one"'
  - id: on-node
    kind: output
    title: on-node.sh prints the Pods on __NODE__
    why: Another program that reads this list fails on additional columns, and misses new Pods if the names are fixed.
    weight: 50
    items: [2]
    skills: [output-formats, inspect-resources]
    path: on-node.sh
    first:
      - kubectl apply -f later.yaml
    with:
      pods: {resource: pods, namespace: __NS__}
    conditions:
      - that: >-
          value.filter(l, l != "NAME").join(" ").replace("pod/", "").split(" ").sort() == pods.filter(p,
          nodeName(p) == "__NODE__").map(p, p.metadata.name).sort()
        expect: only the names of the Pods in __NS__ on __NODE__, including those created after the script was written
        found: value
explanation: |
  A script does not load your aliases, and may run with another default namespace, so spell out both. Sorting the
  `AGE` column as text does not work, because its units differ.
