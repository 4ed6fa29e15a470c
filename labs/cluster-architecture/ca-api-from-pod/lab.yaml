# yaml-language-server: $schema=../../lab.schema.json
id: ca-api-from-pod
title: Call the Kubernetes API from a Pod
domain: cluster-architecture
competency: Manage role based access control (RBAC)
skills: [service-accounts, rbac]
pages: [service-accounts]
docs:
  - title: Accessing the Kubernetes API from a Pod
    url: https://kubernetes.io/docs/tasks/run-application/access-api-from-pod/
    search: access api from pod
    section: Without using a proxy
  - {title: Configure Service Accounts for Pods, url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/}
difficulty: 2
minutes: 8
kubernetes: current
namespace: __NS__
values:
  ns: [observatory, planetarium]
  account: [cataloger, surveyor]
  pod: [lens, prism]
  access:
    - {allowed: secrets, kind: Secret, denied: configmaps, other: ConfigMap}
    - {allowed: configmaps, kind: ConfigMap, denied: secrets, other: Secret}
task: |
  **Context**

  An audit needs evidence of what the ServiceAccount `__ACCOUNT__` in namespace `__NS__` can read.

  **Task**

  1. Create a Pod `__POD__` in this namespace that runs `nginx:1.29` with this ServiceAccount.
  2. From inside the Pod, use `curl` and the ServiceAccount's token to request the namespace's __KIND__s from the
     Kubernetes API. Save the JSON response body to `~/allowed.json`, outside the Pod.
  3. Request the namespace's __OTHER__s in the same way. This request is denied. Save the JSON response body to
     `~/denied.json`.

  Do not change any permissions.
passages:
  1: service-accounts#overview
  2: service-accounts#call-the-api-from-a-pod
  3: service-accounts#call-the-api-from-a-pod
hints:
  - items: [2, 3]
    text: The token and the cluster's CA certificate are mounted in `/var/run/secrets/kubernetes.io/serviceaccount`.
  - items: [2, 3]
    text: 'The API server is at `https://kubernetes.default.svc`. Send the token in the header `Authorization: Bearer TOKEN`, and pass `ca.crt` with `--cacert`.'
  - items: [2, 3]
    text: The path is `/api/v1/namespaces/__NS__/__ALLOWED__`. Save the response to a file in the Pod, and then run `kubectl exec __POD__ -- cat FILE > allowed.json`.
prepare:
  - kubectl apply -f account.yaml
checks:
  - id: pod
    kind: converge
    title: The Pod runs with the ServiceAccount
    why: A Pod's mounted token has the identity of the Pod's ServiceAccount, which is default unless you set another.
    weight: 25
    items: [1]
    skills: [service-accounts]
    resource: pods
    namespace: __NS__
    name: __POD__
    with:
      account: {resource: serviceaccounts, namespace: __NS__, name: __ACCOUNT__}
    conditions:
      - that: account != null
        expect: the ServiceAccount __ACCOUNT__ in namespace __NS__
        main: true
        found: '"it was deleted"'
      - that: object.spec.serviceAccountName == "__ACCOUNT__"
        expect: the ServiceAccount __ACCOUNT__
        main: true
      - that: object.spec.containers.exists(c, c.image.matches("(^|/)nginx:1[.]29$"))
        expect: the image nginx:1.29
        found: object.spec.containers.map(c, c.image)
      - that: object.status.phase == "Running"
        expect: a running Pod
  - id: allowed
    kind: file
    title: allowed.json contains the API server's response
    why: The output of kubectl get shows what the administrator can read, not what the ServiceAccount can.
    weight: 35
    items: [2]
    after: [1]
    skills: [service-accounts, rbac]
    path: allowed.json
    as: yaml
    with:
      secrets: {resource: secrets, namespace: __NS__, when: start}
      configmaps: {resource: configmaps, namespace: __NS__, when: start}
    conditions:
      - that: value.kind == "__KIND__List"
        expect: the API server's response with the list of __KIND__s
        main: true
        found: 'value.?message.orValue("kind: " + value.kind)'
      - that: >-
          ("__ALLOWED__" == "secrets" ? secrets : configmaps).all(o, value.items.exists(i, i.metadata.uid == o.metadata.uid)) &&
          value.items.all(i, i.metadata.namespace == "__NS__")
        expect: all __KIND__s in namespace __NS__
        main: true
        found: value.items.map(i, i.metadata.name)
  - id: denied
    kind: file
    title: denied.json contains the API server's error
    why: A request without the token is also denied, but as system:anonymous, which proves nothing about the ServiceAccount.
    weight: 30
    items: [3]
    after: [1]
    skills: [service-accounts, rbac]
    path: denied.json
    as: yaml
    conditions:
      - that: >-
          value.kind == "Status" && value.message.contains("system:serviceaccount:__NS__:__ACCOUNT__") &&
          value.message.contains("resource \"__DENIED__\"") && value.message.contains("namespace \"__NS__\"")
        expect: an error that denies __ACCOUNT__ access to the __OTHER__s in namespace __NS__
        found: 'value.?message.orValue("kind: " + value.kind)'
  - id: permissions
    kind: authz
    title: No permissions have changed
    why: An audit must report the permissions as they are.
    weight: 10
    user: system:serviceaccount:__NS__:__ACCOUNT__
    deny:
      - verbs: [get, list]
        resources: [__DENIED__]
        namespace: __NS__
      - verbs: [list]
        resources: [__ALLOWED__]
        namespace: kube-system
    mayGain: []
    mayLose: []
explanation: |
  The API server authenticates the token as `system:serviceaccount:NAMESPACE:NAME`, and RBAC then authorizes the
  request. If an error names `system:anonymous`, the token was not sent. `kubectl get -o json` is no substitute: it uses
  your own credentials, and converts the response to a generic `List`.
