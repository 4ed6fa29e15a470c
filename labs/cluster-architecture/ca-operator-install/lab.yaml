# yaml-language-server: $schema=../../lab.schema.json
id: ca-operator-install
title: Install an operator and fix its permissions
domain: cluster-architecture
competency: Understand CRDs, install and configure operators
skills: [crds, rbac]
pages: [operators, rbac]
docs:
  - {title: Operator pattern, url: https://kubernetes.io/docs/concepts/extend-kubernetes/operator/}
  - {title: Using RBAC Authorization, url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/}
difficulty: 3
minutes: 10
kubernetes: current
namespace: strongroom
values:
  seal: [shamir, transit]
given: [operator/1-crd.yaml, operator/2-rights.yaml, operator/3-operator.yaml, demo.yaml]
task: |
  **Context**

  `~/operator` contains the manifests for an operator that manages Vaultlet resources. Its RBAC rules are incomplete.

  **Task**

  1. Install the operator. It runs in namespace `keeper-system`.
  2. Grant its ServiceAccount the missing permissions to read, create and update the workloads that it manages.
  3. Starting from `~/demo.yaml`, create the Vaultlet `demo` in namespace `strongroom` with `3` members and the seal
     type `__SEAL__`.
  4. Ensure that `kubectl get vaultlet -n strongroom` shows `3/3` members ready.

  Do not grant any other permissions. Do not modify the CustomResourceDefinition.
passages:
  1: operators#install-an-operator
  2: rbac#overview
  3: operators#create-a-custom-resource
  4: operators#check-the-status
hints:
  - items: [2, 4]
    text: 'If an operator does nothing, check its logs: `kubectl logs deployment/keeper -n keeper-system`.'
  - items: [3]
    text: '`kubectl explain vaultlet.spec` shows the fields of the new kind and which of them are required.'
  - items: [2]
    text: The operator's log reports one missing permission at a time. Add a rule to the ClusterRole `keeper` that allows `get`, `list`, `watch`, `create` and `update` on `statefulsets` in the API group `apps`.
prepare:
  - kubectl apply -f strongroom.yaml
checks:
  - id: ready
    kind: converge
    title: The Vaultlet demo has 3 ready members
    why: A custom resource has no effect until its operator reconciles it.
    weight: 20
    items: [4]
    after: [1, 2, 3]
    skills: [crds]
    resource: vaultlets.keeper.example.com
    namespace: strongroom
    name: demo
    within: 120
    conditions:
      - that: object.status.ready == "3/3"
        expect: 3/3 members ready
        found: object.?status.?ready.orValue("the operator has not reported a status")
  - id: vaultlet
    kind: object
    title: The Vaultlet demo has the required settings
    why: The operator builds the workload from the spec of the Vaultlet.
    weight: 20
    items: [3]
    after: [1]
    skills: [crds]
    resource: vaultlets.keeper.example.com
    namespace: strongroom
    name: demo
    conditions:
      - that: object.spec.members == 3 && object.spec.seal == "__SEAL__"
        expect: 'members: 3 and seal: __SEAL__'
        found: '"members: " + string(object.?spec.?members.orValue("not set")) + " and seal: " + object.?spec.?seal.orValue("not set")'
  - id: owned
    kind: converge
    title: The operator manages the Vaultlet's workload
    why: A workload that the Vaultlet does not own is not scaled or deleted along with it.
    weight: 5
    items: [4]
    after: [1, 2, 3]
    skills: [crds]
    resource: statefulsets.apps
    namespace: strongroom
    name: demo
    within: 120
    conditions:
      - that: ownedBy(object, "Vaultlet", "demo")
        expect: a StatefulSet owned by the Vaultlet demo
        found: '"the StatefulSet has no owner reference to the Vaultlet"'
      - that: replicas(object).ready == 3
        expect: 3 ready replicas
        found: replicas(object).ready
  - id: installed
    kind: converge
    title: The operator is running
    why: A custom resource has no effect without the controller that reconciles it.
    weight: 15
    items: [1]
    skills: [crds]
    resource: deployments.apps
    namespace: keeper-system
    name: keeper
    with:
      definition: {resource: customresourcedefinitions.apiextensions.k8s.io, name: vaultlets.keeper.example.com}
    conditions:
      - that: replicas(object).available > 0
        expect: an available replica of the operator
      - that: definition != null
        expect: the CRD vaultlets.keeper.example.com
        found: '"only the operator''s Deployment"'
  - id: rights
    kind: authz
    title: The operator has the permissions it needs
    why: The operator watches its workloads in all namespaces, and cannot manage them while its requests are forbidden.
    weight: 20
    items: [2]
    skills: [rbac]
    user: system:serviceaccount:keeper-system:keeper
    allow:
      - {verbs: [list, watch], resources: [statefulsets.apps]}
      - {verbs: [create, update], resources: [statefulsets.apps], namespace: strongroom}
  - id: no-other-rights
    kind: authz
    title: The operator has no other permissions
    why: An attacker who compromises the operator gains all of its permissions.
    weight: 10
    skills: [rbac]
    user: system:serviceaccount:keeper-system:keeper
    deny:
      - verbs: [delete, deletecollection]
        resources: [statefulsets.apps]
        namespace: strongroom
      - verbs: [get, list, create, delete]
        resources: [secrets, pods, deployments.apps, daemonsets.apps, nodes, serviceaccounts]
        namespace: strongroom
      - verbs: [create, update, bind, escalate]
        resources: [clusterroles.rbac.authorization.k8s.io, clusterrolebindings.rbac.authorization.k8s.io]
    mayGain:
      - {verbs: [get, list, watch, create, update, patch], resources: [statefulsets.apps]}
      # The rules in the operator's manifests.
      - {verbs: [get, list, watch], resources: [vaultlets.keeper.example.com]}
      - {verbs: [get, update, patch], resources: [vaultlets.keeper.example.com/status]}
      - {verbs: [create, patch], resources: [events]}
  - id: definition
    kind: object
    title: The CRD still validates Vaultlets
    why: Without schema validation, incomplete Vaultlets are stored and then fail in the operator.
    weight: 10
    skills: [crds]
    kept: true
    resource: customresourcedefinitions.apiextensions.k8s.io
    name: vaultlets.keeper.example.com
    ifExists: true
    conditions:
      - that: object.spec.versions[0].schema.openAPIV3Schema.properties.spec.?required.orValue([]) == ["members", "seal"]
        expect: members and seal as required fields
        main: true
        found: object.spec.versions[0].schema.openAPIV3Schema.properties.spec.?required.orValue([])
      - that: >-
          [object.spec.versions[0].schema.openAPIV3Schema.properties.spec.properties].all(p, size(p) == 2 && p.seal.enum == ["shamir", "transit"] &&
          p.members.minimum == 1 && p.members.maximum == 5 && p.members["x-kubernetes-validations"].map(v, v.rule) == ["self % 2 == 1"])
        expect: the original fields and their validation
        main: true
        found: >-
          [object.spec.versions[0].schema.openAPIV3Schema.properties.spec.properties].map(p, "the fields " + p.map(k, k).join(" and ") +
          ", with a minimum of " + string(p.members.minimum) + " and a maximum of " + string(p.members.maximum) + " members")[0]
      - that: size(object.spec.versions) == 1 && object.spec.scope == "Namespaced" && object.spec.versions[0].?subresources.?status.hasValue()
        expect: the original version, scope and status subresource
        found: '"the CRD was modified"'
explanation: |
  An operator is a controller that watches a custom resource and acts on it, using its Pod's ServiceAccount. Binding
  `cluster-admin` would also work, but would give the operator's token full control of the cluster. A StatefulSet that
  you create manually is not owned by the Vaultlet, so the operator ignores it.
