kind: tutorial
id: rbac
order: 11
title: Access control with RBAC
summary: Grant permissions to users and ServiceAccounts with roles and bindings, and test them.
minutes: 15
kubernetes: current
skills: [rbac, service-accounts, pod-security]
drills: [dr-role, dr-rolebinding-sa, dr-can-i, dr-clusterrole]
lab: gen-rbac/grant
test: [gen-rbac/grant]
testChoices: [User, ServiceAccount, account, 1-namespaces, cluster, resource, subresource]
movedSteps: {whoami: forbidden}
cleanup:
  - kubectl delete namespace studio --ignore-not-found --wait=false
  - kubectl delete clusterrolebinding mia-nodes --ignore-not-found
  - kubectl delete clusterrole node-lister --ignore-not-found
steps:
  - id: forbidden
    title: Act as another user
    live: components
    text: >-
      The API server determines who sent a request (authentication), and whether it is allowed (authorization). Your
      kubeconfig, the file with kubectl's credentials, makes you an administrator, who can act as another user with
      `--as`. Try to list the Pods in `studio` as `mia`.
    given: [tutorial/studio.yaml]
    prepare: [kubectl apply -f tutorial/studio.yaml]
    solution: kubectl get pods -n studio --as=mia
    output: ['User "mia" cannot list resource "pods"']
    explanation: >-
      With role-based access control (RBAC), everything is forbidden unless a rule allows it. The error names what a
      rule would need: the user, the verb (`list`), the resource (`pods`), its API group, and the namespace. A resource
      is a type of object, and an API group is a set of related types. Pods are in the core group, `""`, and Deployments
      are in `apps`.
  - id: role
    title: Create a Role
    text: A Role is a set of permissions in one namespace. Each rule allows certain verbs on certain resources.
    solution: kubectl create role pod-reader -n studio --verb=get,list --resource=pods
    remove: kubectl delete role pod-reader -n studio
    checks:
      - kind: object
        resource: roles.rbac.authorization.k8s.io
        namespace: studio
        name: pod-reader
        conditions:
          - {that: 'object.rules.exists(r, "pods" in r.resources && "get" in r.verbs && "list" in r.verbs)', expect: role}
    explanation: >-
      `get` reads one object by name, and `list` reads all objects of a type. The other common verbs are `watch`,
      `create`, `update`, `patch`, and `delete`. A Role does not name any users, so mia has no permissions yet.
  - id: bind
    title: Bind the Role to the user
    text: >-
      A RoleBinding grants a Role to its subjects: users, groups, or ServiceAccounts (the identities of programs in
      Pods).
    solution: kubectl create rolebinding mia-pods -n studio --role=pod-reader --user=mia
    remove: kubectl delete rolebinding mia-pods -n studio
    checks:
      - kind: object
        resource: rolebindings.rbac.authorization.k8s.io
        namespace: studio
        name: mia-pods
        conditions:
          - {that: 'object.roleRef.name == "pod-reader" && object.?subjects.orValue([]).exists(s, s.name == "mia")', expect: binding}
      - kind: authz
        title: bound
        user: mia
        allow: [{verbs: [get, list], resources: [pods], namespace: studio}]
    explanation: >-
      The permission takes effect immediately. A cluster administrator can bind a user or a Role that does not exist, so
      a typo causes no error. Always test the result.
    diagram: |
      User <── RoleBinding ──> Role
      mia      mia-pods        get, list pods
  - id: allowed
    title: Try again
    text: List the Pods in `studio` as `mia` again.
    prediction:
      question: Where can mia list Pods now?
      verify: echo $(kubectl auth can-i list pods -n studio --as=mia) $(kubectl auth can-i list pods --as=mia)
      choices:
        - text: Nowhere yet
          feedback: A binding takes effect at once.
        - {text: Only in studio, output: '^yes no$'}
        - text: In all namespaces
          feedback: That would require a ClusterRoleBinding.
    hints:
      - Use `-n studio` and `--as=mia`.
    solution: kubectl get pods -n studio --as=mia
    output: ['^gallery ']
    explanation: >-
      mia can now list the Pod `gallery`. The same request without `-n studio` is still forbidden, because a RoleBinding
      applies only in its own namespace.
  - id: cani
    title: Test a permission safely
    text: '`kubectl auth can-i` checks a permission without performing the action. Check whether mia can delete Pods.'
    solution: kubectl auth can-i delete pods -n studio --as=mia
    output: ['^no\b']
    explanation: >-
      The answer is `no`, because the Role has only `get` and `list`. RBAC has no rules that deny access: a user's
      permissions are the sum of all bindings. `kubectl auth can-i --list` shows all of them.
  - id: rules
    title: Add rules to a Role
    text: >-
      `kubectl create role` gives every resource the same verbs. For different verbs, edit the Role. Add two rules to
      `pod-reader` in `studio`: only `get` on `pods/log`, and only `patch` on `deployments`, which are in the API group
      `apps`.
    hints:
      - >-
        Run `kubectl edit role pod-reader -n studio`. Each entry of `rules` has `apiGroups`, `resources` and `verbs`.
        Copy the existing one twice.
    solution: kubectl edit role pod-reader -n studio
    edit: |2-
       rules:
      +- apiGroups: [""]
      +  resources: [pods/log]
      +  verbs: [get]
      +- apiGroups: [apps]
      +  resources: [deployments]
      +  verbs: [patch]
    wrong:
      core-group: >-
        kubectl patch role pod-reader -n studio --type=json -p '[{"op": "add", "path": "/rules/-", "value": {"apiGroups": [""],
        "resources": ["pods/log", "deployments"], "verbs": ["get", "patch"]}}]'
      one-rule: >-
        kubectl create role pod-reader -n studio --verb=get,list,patch --resource=pods,pods/log,deployments --dry-run=client
        -o yaml | kubectl replace -f -
    checks:
      - kind: authz
        title: logs
        user: mia
        allow: [{verbs: [get], resources: [pods/log], namespace: studio}]
      - kind: authz
        title: patch
        user: mia
        allow: [{verbs: [patch], resources: [deployments.apps], namespace: studio}]
      - kind: authz
        title: separate
        user: mia
        deny:
          - {verbs: [patch], resources: [pods], namespace: studio}
          - {verbs: [get, list], resources: [deployments.apps], namespace: studio}
    explanation: >-
      A rule allows each of its verbs on each of its resources. `pods/log` is a subresource: a part of an object with
      its own permissions, like `pods/exec` and `deployments/scale`. Test one with `kubectl auth can-i get pods
      --subresource=log`. In `kubectl api-resources`, APIVERSION starts with a resource's group, and `v1` alone is the
      core group.
  - id: clusterrole
    title: Create a ClusterRole
    text: >-
      Nodes are not in any namespace, so a Role cannot grant access to them. This requires a ClusterRole. Create one
      named `node-lister` that allows `list` on `nodes`.
    hints:
      - >-
        `kubectl create clusterrole` has the same flags as `kubectl create role`.
    solution: kubectl create clusterrole node-lister --verb=list --resource=nodes
    remove: kubectl delete clusterrole node-lister
    checks:
      - kind: object
        resource: clusterroles.rbac.authorization.k8s.io
        name: node-lister
        conditions:
          - {that: 'object.rules.exists(r, "nodes" in r.resources && "list" in r.verbs)', expect: clusterrole}
    explanation: >-
      A ClusterRole has the same kind of rules as a Role, but no namespace. Every cluster has some built-in ones, such as
      `view`, `edit`, and `cluster-admin`.
  - id: clusterbind
    title: Grant it cluster-wide
    text: >-
      A ClusterRoleBinding grants a ClusterRole in the whole cluster. Create one named `mia-nodes` that grants
      `node-lister` to mia. The flag for the role is `--clusterrole`.
    hints:
      - Use `kubectl create clusterrolebinding` with `--clusterrole` and `--user`.
    solution: kubectl create clusterrolebinding mia-nodes --clusterrole=node-lister --user=mia
    remove: kubectl delete clusterrolebinding mia-nodes
    checks:
      - kind: object
        resource: clusterrolebindings.rbac.authorization.k8s.io
        name: mia-nodes
        conditions:
          - {that: 'object.roleRef.name == "node-lister" && object.?subjects.orValue([]).exists(s, s.name == "mia")', expect: clusterbinding}
      - kind: authz
        title: nodes
        user: mia
        allow: [{verbs: [list], resources: [nodes]}]
    explanation: >-
      `kubectl get nodes --as=mia` now works. The binding determines the scope: if you use a ClusterRole in a RoleBinding
      instead, its rules apply only in the namespace of that RoleBinding.
  - id: enforce
    title: Restrict what Pods can do
    text: >-
      RBAC decides who can create a Pod. Pod Security admission then checks what the Pod contains. A label on a
      namespace selects the level to enforce.
    solution: kubectl label namespace studio pod-security.kubernetes.io/enforce=restricted
    checks:
      - kind: object
        resource: namespaces
        name: studio
        conditions:
          - {that: 'object.metadata.labels["pod-security.kubernetes.io/enforce"] == "restricted"', expect: enforced}
    explanation: >-
      The levels are `privileged` (no limits), `baseline` (no access to the host), and `restricted` (also no root user).
      The warning says that `gallery` violates the new level. It keeps running, because admission does not evict Pods.
  - id: rejected
    title: Create a Pod that breaks the rules
    live: components
    text: Run a Pod with the image `nginx` in `studio`. You are an administrator.
    prediction:
      question: Will the Pod be created?
      choices:
        - text: 'Yes, for an administrator'
          feedback: RBAC allows the request, but admission comes after it.
        - {text: 'No, it is rejected', output: 'is forbidden: violates PodSecurity'}
    hints:
      - Use `kubectl run` with any name, `--image`, and `-n`.
    solution: kubectl run test --image=nginx -n studio
    output: ['is forbidden: violates PodSecurity']
    explanation: >-
      Admission applies to administrators too. The error lists the fields that the Pod must set in its
      `securityContext`, such as `runAsNonRoot: true`. The field `runAsUser` there selects the numeric user ID of the
      container.
    diagram: |
      authentication ──> authorization ──> admission
  - id: serviceaccount
    title: Create a ServiceAccount
    text: >-
      A program in a Pod authenticates as a ServiceAccount. Unlike a user, a ServiceAccount is an object in a namespace.
      Create one named `uploader` in `studio`.
    hints:
      - >-
        `kubectl create serviceaccount` needs only the name and the namespace.
    solution: kubectl create serviceaccount uploader -n studio
    checks:
      - kind: object
        resource: serviceaccounts
        namespace: studio
        name: uploader
        conditions:
          - {that: 'object.metadata.name == "uploader"', expect: account}
    explanation: >-
      A Pod selects it with `spec.serviceAccountName`. To bind a role to it, use `--serviceaccount=studio:uploader` instead
      of `--user`. To test its permissions, use its full username: `--as=system:serviceaccount:studio:uploader`.
  - id: challenge
    title: 'Your turn: grant a permission'
    text: >-
      Allow the ServiceAccount `uploader` to create ConfigMaps in the namespace `studio`. It must not be able to delete
      them, or to create them in other namespaces.
    challenge: true
    solution: |-
      kubectl create role cm-creator -n studio --verb=create --resource=configmaps
      kubectl create rolebinding uploader -n studio --role=cm-creator --serviceaccount=studio:uploader
    also:
      cluster-role: |-
        kubectl create clusterrole writer --verb=create,get --resource=cm
        kubectl -n studio create rolebinding writer --clusterrole=writer --user=system:serviceaccount:studio:uploader
    wrong:
      edit-role: |-
        kubectl create rolebinding uploader -n studio --clusterrole=edit --serviceaccount=studio:uploader
      cluster-wide: |-
        kubectl create clusterrole writer --verb=create --resource=cm
        kubectl create clusterrolebinding writer --clusterrole=writer --serviceaccount=studio:uploader
    checks:
      - kind: authz
        title: create
        user: system:serviceaccount:studio:uploader
        allow: [{verbs: [create], resources: [configmaps], namespace: studio}]
      - kind: authz
        title: delete
        user: system:serviceaccount:studio:uploader
        deny: [{verbs: [delete], resources: [configmaps], namespace: studio}]
      - kind: authz
        title: elsewhere
        user: system:serviceaccount:studio:uploader
        deny: [{verbs: [create], resources: [configmaps], namespace: default}]
    explanation: >-
      The ServiceAccount has the permission that it needs, and no more. Granting access takes three steps: define the
      rules in a role, bind the role to a subject, and test with `kubectl auth can-i`. The official page is "Using RBAC
      Authorization" on kubernetes.io.
expectations:
  role: Role pod-reader in studio that can get and list Pods
  binding: RoleBinding mia-pods in studio
  clusterbinding: ClusterRoleBinding mia-nodes
  bound: mia can get and list Pods in studio
  clusterrole: ClusterRole node-lister that can list nodes
  nodes: mia can list nodes
  account: ServiceAccount uploader in studio
  create: uploader can create ConfigMaps in studio
  delete: uploader cannot delete ConfigMaps
  elsewhere: uploader has no access in other namespaces
  enforced: the level restricted is enforced in studio
  logs: mia can get the logs of Pods in studio
  patch: mia can patch Deployments in studio
  separate: mia cannot patch Pods or read Deployments
