kind: tutorial
id: crds
order: 23
title: Custom resources and operators
summary: Explore the API, add a kind with a CustomResourceDefinition, and install an operator that acts on one.
minutes: 15
kubernetes: current
profile: standard
skills: [crds, api-discovery]
drills: [dr-explain-field, dr-explain-recursive, dr-explain-values]
lab: gen-packaging/operator
test: [gen-packaging/discovery]
testChoices: [crds, explain, field]
steps:
  - id: resources
    title: List the resource types
    text: >-
      The API is divided into groups. `kubectl api-resources` lists the resource types that the API server offers. List
      those of the group `apps`.
    solution: kubectl api-resources --api-group=apps
    output: ['^deployments +deploy +apps/v1']
    explanation: >-
      `APIVERSION` (the group and its version) and `KIND` are what you write in a manifest. Pods and Services are in the
      core group, which has no name, so theirs is only `v1`. You can also filter with `--namespaced=true` or
      `--namespaced=false`, and with `--verbs=list`.
  - id: scope
    title: Filter the list
    text: Print only the names of the resource types that do not belong to a namespace.
    hints:
      - Combine `--namespaced=false` with `-o name`.
    solution: kubectl api-resources --namespaced=false -o name
    wrong:
      all: kubectl api-resources -o name
    output: ['^nodes$', '(?<![\s\S])(?![\s\S]*^pods$)']
    scrollUp: true
    explanation: >-
      Each full name has the form `PLURAL.GROUP`. One of them is `customresourcedefinitions`. A CustomResourceDefinition
      (CRD) adds a type to this list. The Gateway API is installed as a set of CRDs.
  - id: unknown
    title: An unknown kind
    text: >-
      `tutorial/backup.yaml` describes an object of the kind `Backup`. Read it and apply it. Expect an error.
    given: [tutorial/backup.yaml]
    hints:
      - Use `cat`, and then `kubectl apply -f`.
    solution: kubectl apply -f tutorial/backup.yaml
    output: ['no matches for kind "Backup"']
    explanation: >-
      `no matches for kind` means that the API server does not offer this kind in this group and version. Either the
      manifest has a typo, or a CRD is missing.
  - id: define
    title: Define the kind
    text: Read and apply the CRD for `Backup`.
    given: [tutorial/backup-crd.yaml]
    solution: |-
      cat tutorial/backup-crd.yaml
      kubectl apply -f tutorial/backup-crd.yaml
    checks:
      - kind: object
        resource: customresourcedefinitions.apiextensions.k8s.io
        name: backups.ops.example.com
        conditions:
          - {that: 'object.spec.names.kind == "Backup"', expect: defined}
    scrollUp: true
    explanation: >-
      The name of a CRD must be `PLURAL.GROUP`. `scope` is `Namespaced` or `Cluster`. Each version has a schema, which
      lists the fields with their types and rules. Objects are saved in the one version that has `storage: true`.
      Objects of the new kind are called custom resources.
  - id: explain
    title: Read its documentation
    text: kubectl treats the new kind like a built-in one. Print the documentation of the field `spec.keep` of a Backup.
    hints:
      - Use `kubectl explain` with the kind and the path, separated by dots.
    solution: kubectl explain backup.spec.keep
    output: ['Number of copies']
    explanation: >-
      The type and the description come from the schema. If two groups have a kind with the same name, select one with
      `--api-version=ops.example.com/v1`.
  - id: invalid
    title: Apply the Backup again
    text: >-
      `tutorial/backup.yaml` has `keep: 90`. Apply it again.
    prediction:
      question: Will the Backup be accepted now?
      choices:
        - text: 'Yes, its kind exists'
          feedback: A CRD also defines which values are valid.
        - {text: 'No, it is invalid', output: 'less than or equal to 30'}
    hints:
      - Repeat `kubectl apply -f` for that file.
    solution: kubectl apply -f tutorial/backup.yaml
    output: ['less than or equal to 30|nightly (created|configured|unchanged)']
    explanation: >-
      The API server validates each custom resource against the schema, which allows at most 30. The error names the
      field and the rule.
  - id: create
    title: Create a custom resource
    live: components
    text: >-
      Correct `tutorial/backup.yaml`, and create the Backup. Then list the Backups.
    prediction:
      question: What will the cluster do with the Backup?
      verify: kubectl get jobs,cronjobs,pods
      choices:
        - text: Start a Job for it
          feedback: A CRD contains no code that could act on its objects.
        - {text: Only store it, output: '^No resources found'}
    hints:
      - Set `keep` to a number from 1 to 30, apply the file, and run `kubectl get backups`.
    solution: |-
      vim tutorial/backup.yaml
      kubectl apply -f tutorial/backup.yaml
      kubectl get backups
    edit: |2-
      -  keep: 90
      +  keep: 7
    output: ['^nightly ']
    explanation: >-
      The object is stored, and nothing else happens, because no controller watches Backups. A CRD adds only data. A
      controller that runs in a Pod and manages an application through custom resources is called an operator.
  - id: delete
    title: Delete the CRD
    text: Delete the CRD `backups.ops.example.com`. The short name of the type is `crd`.
    prediction:
      question: What will happen to the Backup nightly?
      verify: kubectl apply -f tutorial/backup-crd.yaml; sleep 5; kubectl get backups
      choices:
        - {text: It is deleted, output: '^No resources found'}
        - text: It is kept
          feedback: A custom resource cannot exist without its CRD.
        - text: It blocks the deletion
          feedback: Kubernetes does not protect a CRD that is in use.
    hints:
      - Use `kubectl delete crd` with the full name.
    solution: kubectl delete crd backups.ops.example.com
    checks:
      - kind: object
        resource: customresourcedefinitions.apiextensions.k8s.io
        conditions:
          - {that: '!objects.exists(c, c.metadata.name == "backups.ops.example.com")', expect: deleted}
    explanation: >-
      Deleting a CRD deletes all of its custom resources in all namespaces, without a warning. Applying the CRD again
      does not restore them. For this reason, `helm uninstall` usually leaves CRDs in place.
  - id: operator
    title: Install an operator
    text: The chart `keeper` contains an operator that runs stores for secrets. Install it in its own namespace.
    solution: helm install keeper keeper --repo http://charts.lab:8080 -n keeper --create-namespace
    skip: 30
    eventually: [running]
    checks:
      - kind: object
        resource: deployments.apps
        namespace: keeper
        name: keeper
        conditions:
          - {that: 'object.metadata.name == "keeper"', expect: operator}
          - {that: 'replicas(object).ready > 0', expect: running}
    explanation: >-
      An operator has three parts: its CRDs, a Deployment that runs the controller, and a ServiceAccount with the RBAC
      permissions that the controller needs.
  - id: find
    title: Find its kind
    text: Find out which resource type the operator added. Its group contains the word `keeper`.
    hints:
      - List the CRDs, and keep the matching lines with `| grep keeper`.
    solution: kubectl get crd | grep keeper
    also:
      discovery: kubectl api-resources | grep keeper
    output: ['vaultlets.*keeper\.example\.com']
    explanation: >-
      The type is `vaultlets`, in the group `keeper.example.com`. `grep` prints the lines that contain a pattern, so a
      short pattern can also match other groups. Check the result before you save it to a file.
  - id: fields
    title: List its fields
    text: >-
      `--recursive` lists the names of all fields at every depth, without descriptions.
    solution: kubectl explain vaultlet.spec --recursive
    output: ['members\s+<integer>']
    explanation: >-
      A Vaultlet has two settings, and `members` is required. This is the quickest way to write a manifest for a kind
      that you have never seen.
  - id: vaultlet
    title: Let the operator work
    live: components
    text: >-
      Read and apply `tutorial/vaultlet.yaml`. Then list the Pods in the default namespace to see what the operator did.
    given: [tutorial/vaultlet.yaml]
    hints:
      - Use `kubectl apply -f`, and then `kubectl get pods`.
    solution: |-
      kubectl apply -f tutorial/vaultlet.yaml
      kubectl get pods
    output: ['^(pod/)?safe-0\b']
    explanation: >-
      The operator created a StatefulSet, and reports its state in the Vaultlet's status: run `kubectl get vaultlets`.
      If a custom resource has no effect, read its events and the log of the operator's Pod.
    diagram: |
      Vaultlet ──> operator ──> StatefulSet ──> Pods
  - id: drift
    title: Work against the operator
    live: components
    text: Scale the StatefulSet `safe` to 3 replicas, and then list the StatefulSets.
    prediction:
      question: How many replicas will it have?
      choices:
        - {text: One, output: 'safe +\d/1 '}
        - text: Three
          feedback: The operator owns this StatefulSet, and overwrites your change.
    hints:
      - Use `kubectl scale statefulset`, and then `kubectl get statefulsets`.
    solution: |-
      kubectl scale statefulset safe --replicas=3
      kubectl get statefulsets
    wrong:
      only-listed: kubectl get statefulsets
    output: ['^(statefulset.apps/)?safe +\d/\d']
    checks:
      - kind: object
        resource: statefulsets.apps
        namespace: default
        name: safe
        conditions:
          - {that: object.metadata.generation > 1, expect: drift}
    explanation: >-
      The operator immediately scaled it back to 1. Like every controller, it corrects any difference from the desired
      state, and that state is in the custom resource.
  - id: challenge
    title: 'Your turn: configure the store'
    text: >-
      Make `safe` run 3 Pods. Also configure it to be unsealed (unlocked) by a hardware security module. The
      documentation of the kind has the field and the value.
    challenge: true
    solution: |-
      kubectl explain vaultlet.spec
      kubectl patch vaultlet safe --type=merge -p '{"spec":{"members":3,"seal":"pkcs11"}}'
    also:
      manifest: |-
        sed -i 's/members: 1/members: 3/' tutorial/vaultlet.yaml
        echo '  seal: pkcs11' >> tutorial/vaultlet.yaml
        kubectl apply -f tutorial/vaultlet.yaml
    wrong:
      scaled: |-
        kubectl patch vaultlet safe --type=merge -p '{"spec":{"seal":"pkcs11"}}'
        kubectl scale statefulset safe --replicas=3
      other-seal: |-
        kubectl patch vaultlet safe --type=merge -p '{"spec":{"members":3,"seal":"transit"}}'
    skip: 30
    eventually: [ready]
    checks:
      - kind: object
        resource: vaultlets.keeper.example.com
        namespace: default
        name: safe
        conditions:
          - {that: object.spec.members == 3, expect: members}
          - {that: 'object.spec.seal == "pkcs11"', expect: seal}
          - {that: 'object.status.ready == "3/3"', expect: ready}
    explanation: >-
      The same method works for any operator: find its kinds with `kubectl get crd`, read their fields with `kubectl
      explain`, change the custom resource, and check its status. The official page is "Custom Resources" on
      kubernetes.io.
expectations:
  defined: CRD backups.ops.example.com
  deleted: the CRD backups.ops.example.com is deleted
  operator: release keeper in the namespace keeper
  running: the operator is running (this takes a few seconds)
  drift: an attempt to scale the StatefulSet safe
  members: the desired state of safe is 3 Pods
  seal: safe is unsealed by a hardware security module
  ready: 3 ready Pods (this takes a few seconds)
