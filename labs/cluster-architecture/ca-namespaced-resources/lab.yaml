# yaml-language-server: $schema=../../lab.schema.json
id: ca-namespaced-resources
title: List namespaced resource types and count objects
domain: cluster-architecture
competency: Understand CRDs, install and configure operators
skills: [api-discovery, output-formats]
pages: [kubectl, output]
docs:
  - {title: Namespaces, url: https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/}
  - {title: kubectl Quick Reference, url: https://kubernetes.io/docs/reference/kubectl/quick-reference/}
difficulty: 1
minutes: 5
kubernetes: current
values:
  counted:
    - {resource: roles, kind: Role, crowded: team-casting, count: 7}
    - {resource: secrets, kind: Secret, crowded: team-editing, count: 8}
  custom:
    - {namespaced: storyboards, namespacedkind: Storyboard, global: renderfarms, globalkind: RenderFarm}
    - {namespaced: renderfarms, namespacedkind: RenderFarm, global: storyboards, globalkind: Storyboard}
task: |
  **Context**

  The platform team is planning backups of the namespaces whose names start with `team-`.

  **Task**

  1. Write the plural names of all namespaced resource types that the cluster serves to `~/namespaced.txt`, one per line,
     for example `deployments` or `deployments.apps`.
  2. Find the `team-` namespace that contains the most __KIND__s. Write its name and its number of __KIND__s to
     `~/crowded.txt` on one line, for example `team-example 3`.
passages:
  1: kubectl#view-objects
  2: output#print-one-line-per-object
hints:
  - items: [1]
    text: '`kubectl api-resources` lists the resource types that the API server serves. Its `--help` shows how to filter them.'
  - items: [2]
    text: Loop over the namespaces, or list the __KIND__s with `-A` and count the values in the first column.
  - items: [2]
    text: '`kubectl get __RESOURCE__ -A --no-headers | awk ''{print $1}'' | sort | uniq -c` counts them per namespace.'
prepare:
  - kubectl apply -f definitions.yaml -f teams.yaml
checks:
  - id: namespaced
    kind: file
    title: namespaced.txt lists the namespaced resource types
    why: A backup of a namespace silently omits every resource type that is missing from its list.
    weight: 50
    items: [1]
    skills: [api-discovery]
    path: namespaced.txt
    as: lines
    conditions:
      - that: >-
          ["bindings", "configmaps", "endpoints", "events", "limitranges", "persistentvolumeclaims", "pods",
          "podtemplates", "replicationcontrollers", "resourcequotas", "secrets", "serviceaccounts", "services",
          "controllerrevisions", "daemonsets", "deployments", "replicasets", "statefulsets",
          "localsubjectaccessreviews", "horizontalpodautoscalers", "cronjobs", "jobs", "leases", "endpointslices",
          "ingresses", "networkpolicies", "poddisruptionbudgets", "rolebindings", "roles", "resourceclaims",
          "resourceclaimtemplates", "csistoragecapacities", "__NAMESPACED__"]
          .all(name, value.exists(l, l.matches("^" + name + "([. ,]|$)")))
        expect: a line for every namespaced resource type
        found: '"at least one is missing from the " + string(size(value)) + " lines"'
      - that: >-
          ["componentstatuses", "namespaces", "nodes", "persistentvolumes", "mutatingadmissionpolicies",
          "mutatingadmissionpolicybindings", "mutatingwebhookconfigurations", "validatingadmissionpolicies",
          "validatingadmissionpolicybindings", "validatingwebhookconfigurations", "customresourcedefinitions",
          "apiservices", "selfsubjectreviews", "tokenreviews", "selfsubjectaccessreviews", "selfsubjectrulesreviews",
          "subjectaccessreviews", "certificatesigningrequests", "flowschemas", "prioritylevelconfigurations",
          "ingressclasses", "ipaddresses", "servicecidrs", "runtimeclasses", "clusterrolebindings", "clusterroles",
          "deviceclasses", "resourceslices", "priorityclasses", "csidrivers", "csinodes", "storageclasses",
          "volumeattachments", "volumeattributesclasses", "__GLOBAL__"]
          .filter(name, value.exists(l, l.matches("^" + name + "([. ,]|$)"))) == []
        expect: no cluster-scoped resource types
  - id: crowded
    kind: file
    title: crowded.txt names the namespace and the count
    why: The namespace with the most objects determines how long a backup and a restore take.
    weight: 50
    items: [2]
    skills: [output-formats]
    path: crowded.txt
    as: text
    conditions:
      - that: value.matches("^((namespace/)?__CROWDED__[\\s:,=]+__COUNT__|__COUNT__\\s+__CROWDED__)$")
        expect: the team- namespace with the most __KIND__s, and their number
        found: value
explanation: |
  `kubectl api-resources` reads the API server's discovery data, so it includes the types that CustomResourceDefinitions
  add. `kubectl get all` covers just a few workload types, and omits Secrets, ConfigMaps and Roles. When you count
  objects with `wc -l`, use `--no-headers` or `-o name`, or the header adds one.
