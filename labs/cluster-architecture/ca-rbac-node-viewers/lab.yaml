# yaml-language-server: $schema=../../lab.schema.json
id: ca-rbac-node-viewers
title: Grant read access to cluster-scoped resources
domain: cluster-architecture
competency: Manage role based access control (RBAC)
skills: [rbac]
pages: [rbac]
docs:
  - {title: Using RBAC Authorization, url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/}
difficulty: 1
minutes: 4
kubernetes: current
values:
  group: [facility-watch, hall-watch, rack-team]
  role: [node-viewer, machine-viewer, facility-viewer]
  second: [persistentvolumes, namespaces]
task: |
  **Context**

  The data center team authenticates with client certificates for the group `__GROUP__`. Its current members are `ole`
  and `runa`, and more will join.

  **Task**

  1. Create a ClusterRole named `__ROLE__` that allows `get`, `list` and `watch` on `nodes` and `__SECOND__`.
  2. Grant this ClusterRole cluster-wide to all current and future members of the group.

  Do not grant any other permissions. Do not grant access to individual users or to other groups.
passages:
  1: rbac#create-roles-and-bindings-with-kubectl
  2: rbac#create-roles-and-bindings-with-kubectl
hints:
  - items: [2]
    text: Cluster-scoped resources are not in any namespace. Only one kind of binding can grant access to them.
  - items: [1, 2]
    text: See `--resource` in `kubectl create clusterrole --help` and `--group` in `kubectl create clusterrolebinding --help`.
  - items: [1, 2]
    text: Verify with `kubectl auth can-i list nodes --as=test --as-group=__GROUP__`. Then try other verbs and resources, and try without the group.
checks:
  - id: may-read
    kind: object
    title: The ClusterRole is granted to the group
    why: Only a ClusterRoleBinding can grant access to cluster-scoped resources.
    weight: 40
    items: [2]
    resource: clusterrolebindings.rbac.authorization.k8s.io
    conditions:
      - that: objects.exists(b, b.roleRef.name == "__ROLE__" && b.?subjects.orValue([]).exists(s, s.kind == "Group" && s.name == "__GROUP__"))
        expect: a ClusterRoleBinding of __ROLE__ to the group __GROUP__
        found: >-
          objects.filter(b, b.roleRef.name == "__ROLE__" || b.?subjects.orValue([]).exists(s, s.name == "__GROUP__")).map(b,
          "a binding of " + b.roleRef.name + " to " + b.?subjects.orValue([]).map(s, s.kind + " " +
          s.name).join(" and "))
  - id: in-role
    kind: authz
    title: The ClusterRole allows reading both resources
    why: Keeping the rules in one named ClusterRole makes them easy to audit and reuse.
    weight: 35
    items: [1]
    role:
      name: __ROLE__
      grants: [{verbs: [get, list, watch], resources: [nodes, __SECOND__]}]
      mayGrant: [{verbs: ['*'], resources: ['*.*'], urls: ['*']}]
  - id: nothing-more
    kind: authz
    title: Group members have no other permissions
    why: Read-only users must not be able to modify resources or read Secrets.
    weight: 15
    user: ole
    groups: [__GROUP__]
    deny:
      - verbs: [create, update, patch, delete, deletecollection]
        resources: [nodes, __SECOND__]
      - verbs: [get, list]
        resources: [pods, secrets, configmaps, nodes/proxy, nodes/status, storageclasses.storage.k8s.io]
    mayHave:
      - {verbs: [get, list, watch], resources: [nodes, __SECOND__]}
  - id: others
    kind: authz
    title: Users outside the group have no access
    why: Permissions that are bound to an individual user remain after that user leaves the group.
    weight: 10
    user: ole
    deny:
      - verbs: [get, list, watch]
        resources: [nodes, __SECOND__]
    mayGain:
      - {group: __GROUP__, verbs: ['*'], resources: ['*.*'], urls: ['*']}
explanation: |
  Users and groups are not API objects. They come from the client certificate (`CN` and `O`), and bindings refer to them
  by name. A binding for the group does not need to change when a new member joins.
