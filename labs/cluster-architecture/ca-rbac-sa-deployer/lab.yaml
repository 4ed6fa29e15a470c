# yaml-language-server: $schema=../../lab.schema.json
id: ca-rbac-sa-deployer
title: Create a ServiceAccount for a CI/CD pipeline
domain: cluster-architecture
competency: Manage role based access control (RBAC)
skills: [service-accounts, rbac]
pages: [rbac]
docs:
  - {title: Using RBAC Authorization, url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/}
  - {title: Configure Service Accounts for Pods, url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/}
difficulty: 1
minutes: 4
kubernetes: current
anywhere: true
namespace: __SPACE__
values:
  space: [shipyard, drydock, wharf]
  account: [hoist-bot, rigger, crane-bot]
  role: [app-creator, workload-creator, deployer]
task: |
  **Context**

  A CI/CD pipeline needs to create workloads in namespace `__SPACE__`. Pipelines in other namespaces will reuse the same
  role later.

  **Task**

  1. Create a ServiceAccount named `__ACCOUNT__` in namespace `__SPACE__`.
  2. Create a ClusterRole named `__ROLE__` that only allows creating Deployments, StatefulSets and DaemonSets.
  3. Bind the ClusterRole to the ServiceAccount, limited to namespace `__SPACE__`. Name the binding `__ACCOUNT__`.

  Do not grant any other permissions.
passages:
  1: rbac#create-roles-and-bindings-with-kubectl
  2: rbac#create-roles-and-bindings-with-kubectl
  3: rbac#create-roles-and-bindings-with-kubectl
hints:
  - items: [3]
    text: Two kinds of bindings can refer to a ClusterRole. Only one of them is limited to a namespace.
  - items: [2, 3]
    text: '`kubectl create clusterrole --help` and `kubectl create rolebinding --help` show all the flags that you need.'
  - items: [2, 3]
    text: Verify with `kubectl auth can-i create deployments -n __SPACE__ --as=system:serviceaccount:__SPACE__:__ACCOUNT__`, and then repeat it with `-n default`.
prepare:
  - kubectl create namespace __SPACE__
checks:
  - id: account
    kind: object
    title: The ServiceAccount __ACCOUNT__ exists
    why: A dedicated identity lets you audit and revoke the pipeline's access without affecting other workloads.
    weight: 10
    items: [1]
    skills: [service-accounts]
    resource: serviceaccounts
    namespace: __SPACE__
    name: __ACCOUNT__
    conditions:
      - that: object.metadata.name == "__ACCOUNT__"
        expect: the ServiceAccount __ACCOUNT__
  - id: may-create
    kind: authz
    title: The ClusterRole only allows creating the workloads
    why: A rule with the wrong API group is accepted but grants nothing, so requests fail with Forbidden.
    weight: 40
    items: [2]
    skills: [rbac]
    role:
      name: __ROLE__
      grants: [{verbs: [create], resources: [deployments.apps, statefulsets.apps, daemonsets.apps]}]
  - id: from-cluster-role
    kind: object
    title: The ClusterRole is bound in __SPACE__
    why: One ClusterRole can be bound in many namespaces, so its rules are maintained in one place.
    weight: 30
    items: [3]
    skills: [rbac]
    resource: rolebindings.rbac.authorization.k8s.io
    namespace: __SPACE__
    name: __ACCOUNT__
    conditions:
      - that: object.roleRef.kind + " " + object.roleRef.name == "ClusterRole __ROLE__"
        expect: a RoleBinding to ClusterRole __ROLE__
      - that: >-
          object.?subjects.orValue([]).exists(s, (s.kind == "ServiceAccount" && s.name == "__ACCOUNT__" && s.?namespace.orValue("__SPACE__") == "__SPACE__") ||
          (s.kind == "User" && s.name == "system:serviceaccount:__SPACE__:__ACCOUNT__"))
        expect: the ServiceAccount __SPACE__/__ACCOUNT__ as a subject
        why: A binding applies only to the subjects that it names, and a ServiceAccount is named with its namespace.
        found: 'object.?subjects.orValue([]).map(s, s.kind + " " + (has(s.namespace) ? s.namespace + "/" : "") + s.name)'
  - id: nothing-more
    kind: authz
    title: __ACCOUNT__ has no other permissions
    why: Least privilege limits the damage if the pipeline's token is leaked.
    weight: 20
    skills: [rbac]
    user: system:serviceaccount:__SPACE__:__ACCOUNT__
    deny:
      - verbs: [create]
        resources: [deployments.apps, statefulsets.apps, daemonsets.apps]
        namespace: default
      - verbs: [get, list, watch, update, patch, delete, deletecollection]
        resources: [deployments.apps, statefulsets.apps, daemonsets.apps]
        namespace: __SPACE__
      - verbs: [create]
        resources: [pods, secrets, replicasets.apps, jobs.batch]
        namespace: __SPACE__
    mayGain:
      - {verbs: [create], resources: [deployments.apps, statefulsets.apps, daemonsets.apps], namespace: __SPACE__}
explanation: |
  A ClusterRole is only a set of rules, and the binding decides where they apply. Deployments, StatefulSets and
  DaemonSets are in the API group `apps`. A rule with the core group (`apiGroups: [""]`) is accepted but grants nothing.
