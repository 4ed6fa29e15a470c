# yaml-language-server: $schema=../../lab.schema.json
id: ca-rbac-subresources
title: Grant scale, logs and exec permissions
domain: cluster-architecture
competency: Manage role based access control (RBAC)
skills: [rbac]
pages: [rbac]
docs:
  - title: Using RBAC Authorization
    url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
    search: rbac
    section: Referring to resources
difficulty: 2
minutes: 6
kubernetes: current
anywhere: true
namespace: __SPACE__
values:
  space: [turbine, boiler, generator]
  account: [late-shift, night-shift, weekend-crew]
task: |
  **Context**

  The on-call team uses the ServiceAccount `__ACCOUNT__` in namespace `__SPACE__`. The Role `__ACCOUNT__` currently lets
  it view Deployments and Pods.

  **Task**

  Update the Role so that the ServiceAccount keeps its current permissions and can also:

  - scale Deployments with `kubectl scale`
  - read Pod logs with `kubectl logs`
  - run commands in Pods with `kubectl exec`

  Do not grant any other permissions. Do not modify the RoleBinding.
passages:
  1: rbac#create-roles-and-bindings-with-kubectl
hints:
  - Each of these actions uses a subresource, written as `RESOURCE/SUBRESOURCE` in a rule. `kubectl get --raw /apis/apps/v1` lists those of the `apps` group.
  - '`kubectl scale` sends a patch to `deployments/scale`. Logs and exec are subresources of `pods`.'
  - Add rules for `get`, `patch` and `update` on `deployments/scale`, `get` on `pods/log`, and `create` on `pods/exec`.
prepare:
  - kubectl apply -f turbine.yaml
checks:
  - id: scale
    kind: authz
    title: __ACCOUNT__ can view and scale Deployments
    why: kubectl scale reads the Deployment and then patches its scale subresource, which is authorized separately.
    weight: 25
    items: [1]
    user: system:serviceaccount:__SPACE__:__ACCOUNT__
    allow:
      # kubectl scale sends a patch.
      - verbs: [patch]
        resources: [deployments.apps/scale]
        namespace: __SPACE__
      # The existing permissions; kubectl reads the Deployment first.
      - verbs: [get, list, watch]
        resources: [deployments.apps]
        namespace: __SPACE__
  - id: logs
    kind: authz
    title: __ACCOUNT__ can view Pods and read their logs
    why: Permission to get Pods does not include the pods/log subresource.
    weight: 25
    items: [1]
    user: system:serviceaccount:__SPACE__:__ACCOUNT__
    allow:
      - verbs: [get]
        resources: [pods/log]
        namespace: __SPACE__
      - verbs: [get, list, watch]
        resources: [pods]
        namespace: __SPACE__
  - id: shell
    kind: authz
    title: __ACCOUNT__ can run commands in Pods
    why: kubectl exec requires the create verb on the pods/exec subresource.
    weight: 25
    items: [1]
    user: system:serviceaccount:__SPACE__:__ACCOUNT__
    allow:
      - verbs: [create]
        resources: [pods/exec]
        namespace: __SPACE__
  - id: nothing-more
    kind: authz
    title: __ACCOUNT__ has no other new permissions
    why: Access to a subresource is enough for these tasks, so broader permissions only add risk.
    weight: 10
    maxPoints: 45
    user: system:serviceaccount:__SPACE__:__ACCOUNT__
    deny:
      - verbs: [update, patch, delete, deletecollection, create]
        resources: [deployments.apps, pods, configmaps]
        namespace: __SPACE__
      - verbs: [get, list, watch]
        resources: [secrets]
        namespace: __SPACE__
      - verbs: [get]
        resources: [pods/log]
        namespace: default
    # Clients differ in the verbs that they use on these subresources.
    mayGain:
      - {verbs: ['*'], resources: [deployments.apps/scale, pods/log, pods/exec], namespace: __SPACE__}
  - id: in-role
    kind: object
    title: The permissions are in the existing Role
    why: Keeping all of a ServiceAccount's permissions in one Role makes them easy to review.
    weight: 10
    items: [1]
    resource: roles.rbac.authorization.k8s.io
    namespace: __SPACE__
    name: __ACCOUNT__
    conditions:
      - that: >-
          ["deployments/scale", "pods/log", "pods/exec"].all(r, object.?rules.orValue([]).exists(rule, r in rule.?resources.orValue([]) ||
          "*" + r.substring(r.indexOf("/")) in rule.?resources.orValue([]) || "*" in rule.?resources.orValue([])))
        expect: rules for the scale, log and exec subresources
        found: object.?rules.orValue([]).map(rule, rule.?resources.orValue([])).flatten()
  - id: binding-kept
    kind: unchanged
    title: The RoleBinding is unchanged
    why: Changing the RoleBinding can grant the permissions to other subjects or revoke them from the team.
    weight: 5
    resource: rolebindings.rbac.authorization.k8s.io
    namespace: __SPACE__
    name: __ACCOUNT__
    allowRecreate: true
exemptions:
  - proof: widening
    lists: [verbs]
    reason: The new rules cover only subresources, on which clients use different verbs for the same commands.
explanation: |
  Subresources are authorized separately. A permission on `deployments` does not apply to `deployments/scale`, and the
  reverse is also true, so you can allow scaling without allowing other edits.
