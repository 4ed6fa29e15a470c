# yaml-language-server: $schema=../../lab.schema.json
id: ca-rbac-revoke-secrets
title: Revoke a ServiceAccount's access to Secrets
domain: cluster-architecture
competency: Manage role based access control (RBAC)
skills: [rbac, service-accounts]
pages: [rbac]
docs:
  - {title: Using RBAC Authorization, url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/}
  - {title: kubectl auth can-i, url: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_auth/kubectl_auth_can-i/}
difficulty: 2
minutes: 8
kubernetes: current
namespace: payroll
values:
  ns: [insights, dashboards]
  account: [tally, census]
task: |
  **Context**

  An audit found that the ServiceAccount `__ACCOUNT__` in namespace `__NS__` can read the Secrets in namespace `payroll`.

  **Task**

  1. Write the names of all RoleBindings and ClusterRoleBindings that grant this access to `~/bindings.txt`, one per
     line.
  2. Ensure that `__ACCOUNT__` cannot read Secrets in any namespace.
  3. Ensure that it can still get and list Pods and ConfigMaps in `payroll`. It must have no access to them in other
     namespaces.

  Do not grant it any other permissions. Do not modify existing Roles or ClusterRoles. Do not change the permissions of
  any other subject.
passages:
  1: rbac#revoke-a-permission
  2: rbac#revoke-a-permission
  3: rbac#create-roles-and-bindings-with-kubectl
hints:
  - items: [1, 2]
    text: '`kubectl get rolebindings,clusterrolebindings -A -o wide` shows the role and the subjects of every binding.'
  - items: [1, 2]
    text: A ServiceAccount also matches a subject of the kind User that is named `system:serviceaccount:NAMESPACE:NAME`.
  - items: [2]
    text: Remove only this subject from both bindings.
  - items: [3]
    text: Grant access to ConfigMaps with a new Role, and verify with `kubectl auth can-i --as`.
prepare:
  - kubectl create -f access.yaml
checks:
  - id: bindings
    kind: file
    title: bindings.txt lists the bindings that granted the access
    why: Permissions are additive, so the access remains as long as any one binding grants it.
    weight: 20
    items: [1]
    skills: [rbac]
    path: bindings.txt
    as: names
    conditions:
      - that: value.sort() == ["month-end", "platform-readers"]
        expect: every binding that allowed __ACCOUNT__ to read Secrets in payroll, and no others
        found: value
  - id: revoked
    kind: authz
    title: __ACCOUNT__ cannot read Secrets
    why: Listing Secrets returns their contents.
    weight: 30
    items: [2]
    skills: [rbac, service-accounts]
    kept: false
    user: system:serviceaccount:__NS__:__ACCOUNT__
    deny:
      - {verbs: [get, list, watch], resources: [secrets], namespace: payroll}
      - {verbs: [get, list, watch], resources: [secrets], namespace: default}
      - {verbs: [get, list, watch], resources: [secrets], namespace: __NS__}
  - id: remaining
    kind: authz
    title: __ACCOUNT__ can read Pods and ConfigMaps only in payroll
    why: A workload that loses access to its ConfigMaps stops working.
    weight: 25
    items: [3]
    skills: [rbac, service-accounts]
    user: system:serviceaccount:__NS__:__ACCOUNT__
    allow:
      - {verbs: [get, list], resources: [pods, configmaps], namespace: payroll}
    deny:
      - {verbs: [get, list, watch], resources: [pods, configmaps], namespace: default}
      - {verbs: [get, list, watch], resources: [pods, configmaps], namespace: __NS__}
    mayHave: [{verbs: ['*'], resources: ['*.*'], namespace: payroll}]
  - id: others
    kind: authz
    title: No other permissions have changed
    why: Deleting a shared binding revokes the access of all of its subjects.
    weight: 16
    kept: true
    user: system:serviceaccount:payroll:payslips
    allow:
      - {verbs: [get, list], resources: [secrets], namespace: payroll}
    mayGain: []
    mayLose:
      - {user: 'system:serviceaccount:__NS__:__ACCOUNT__', verbs: ['*'], resources: ['*.*'], urls: ['*']}
  - id: role
    kind: unchanged
    title: The Role credentials is unchanged
    why: A change to a role affects every subject that is bound to it.
    weight: 3
    resource: roles.rbac.authorization.k8s.io
    namespace: payroll
    name: credentials
    allowRecreate: true
    fields: [rules]
  - id: pod-role
    kind: unchanged
    title: The other Roles are unchanged
    why: A change to a role affects every subject that is bound to it.
    weight: 3
    resource: roles.rbac.authorization.k8s.io
    namespace: payroll
    name: workloads
    allowRecreate: true
    fields: [rules]
    objects:
      - {resource: roles.rbac.authorization.k8s.io, except: [credentials], fields: [rules], allowRecreate: true}
  - id: cluster-role
    kind: unchanged
    title: The ClusterRoles are unchanged
    why: A change to a role affects every subject that is bound to it.
    weight: 3
    resource: clusterroles.rbac.authorization.k8s.io
    name: settings-reader
    allowRecreate: true
    fields: [rules]
    objects:
      - {resource: clusterroles.rbac.authorization.k8s.io, fields: [rules, aggregationRule], allowRecreate: true}
explanation: |
  RBAC has no deny rules, so every binding that grants the access must be changed. A binding can name a ServiceAccount
  directly, or as the user `system:serviceaccount:NAMESPACE:NAME`. The RoleBinding `reconciliation` is for a different
  ServiceAccount with the same name, in `payroll`.
