# yaml-language-server: $schema=../../lab.schema.json
id: ca-rbac-custom-resources
title: Grant permissions on custom resources
domain: cluster-architecture
competency: Manage role based access control (RBAC)
skills: [rbac, crds, api-discovery]
pages: [rbac, custom-resources]
docs:
  - title: Using RBAC Authorization
    url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
    search: rbac
    section: Role example
  - {title: Custom Resources, url: https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/custom-resources/}
difficulty: 2
minutes: 6
kubernetes: current
profile: solo
namespace: folio
values:
  names:
    - {account: curator, role: index-editor, search: search, store: library}
    - {account: cataloger, role: index-manager, search: query, store: texts}
task: |
  **Context**

  The CustomResourceDefinitions of the Folio operator have the label `operator=folio`. The ServiceAccount `__ACCOUNT__` in
  namespace `folio` needs access to two of the kinds that they define.

  **Task**

  1. Create a Role named `__ROLE__` in namespace `folio` that allows:
     - `get`, `list`, `create` and `delete` on the operator's kind `Index`
     - `get` and `list` on the operator's kind `Corpus`
  2. Bind the Role to the ServiceAccount with a RoleBinding named `__ROLE__`.

  Do not grant any other permissions.
passages:
  1: rbac#create-roles-and-bindings-with-kubectl
  2: rbac#create-roles-and-bindings-with-kubectl
hints:
  - items: [1]
    text: A rule names an API group and a plural resource name, not a kind. `kubectl api-resources` lists all three.
  - items: [1]
    text: Two API groups have a kind `Index`. `kubectl get crds -l operator=folio` shows the operator's CRDs, which are named `PLURAL.GROUP`.
  - items: [1]
    text: Write one rule for each kind. Test with `kubectl auth can-i create indices.__SEARCH__.folio.example -n folio --as=system:serviceaccount:folio:__ACCOUNT__`.
prepare:
  - kubectl apply -f crds.yaml
  - kubectl apply -f folio.yaml
checks:
  - id: index
    kind: authz
    title: The Role allows managing Index objects
    why: The API server accepts a rule with an unknown group or resource name, but such a rule grants nothing.
    weight: 25
    items: [1]
    skills: [rbac, crds, api-discovery]
    role:
      name: __ROLE__
      namespace: folio
      grants: [{verbs: [get, list, create, delete], resources: [indices.__SEARCH__.folio.example]}]
      mayGrant: [{verbs: ['*'], resources: ['*.*']}]
  - id: corpus
    kind: authz
    title: The Role allows reading Corpus objects
    why: RBAC matches the plural name in the request URL, which a CRD can choose freely.
    weight: 20
    items: [1]
    skills: [rbac, crds, api-discovery]
    role:
      name: __ROLE__
      namespace: folio
      grants: [{verbs: [get, list], resources: [corpora.__STORE__.folio.example]}]
      mayGrant: [{verbs: ['*'], resources: ['*.*']}]
  - id: objects
    kind: object
    title: The Role is bound to the ServiceAccount
    why: A Role has no effect until a RoleBinding grants it to a subject.
    weight: 35
    items: [2]
    skills: [rbac]
    resource: rolebindings.rbac.authorization.k8s.io
    namespace: folio
    name: __ROLE__
    conditions:
      - that: object.roleRef.kind == "Role" && object.roleRef.name == "__ROLE__"
        expect: a binding to the Role __ROLE__
        found: '"a binding to the " + object.roleRef.kind + " " + object.roleRef.name'
      - that: >-
          object.?subjects.orValue([]).exists(s, s.kind == "ServiceAccount" ?
          s.name == "__ACCOUNT__" && s.?namespace.orValue("folio") == "folio" : s.kind == "User" && s.name == "system:serviceaccount:folio:__ACCOUNT__")
        expect: the ServiceAccount __ACCOUNT__ as a subject
        found: 'object.?subjects.orValue([]).map(s, s.kind + " " + (has(s.namespace) ? s.namespace + "/" : "") + s.name)'
  - id: nothing-else
    kind: authz
    title: __ACCOUNT__ has no other permissions
    why: A wildcard or a wrong API group also exposes similar kinds, which can hold another team's data.
    weight: 20
    user: system:serviceaccount:folio:__ACCOUNT__
    deny:
      - {verbs: [watch, update, patch, deletecollection], resources: [indices.__SEARCH__.folio.example], namespace: folio}
      - {verbs: [watch, create, update, patch, delete, deletecollection], resources: [corpora.__STORE__.folio.example], namespace: folio}
      - verbs: [get, list, create, delete]
        resources: [indices.archive.example, indexpolicies.__SEARCH__.folio.example, corpusexports.__STORE__.folio.example, secrets]
        namespace: folio
      - {verbs: [get, list], resources: [indices.__SEARCH__.folio.example, corpora.__STORE__.folio.example], namespace: default}
    mayGain:
      - {verbs: [get, list, create, delete], resources: [indices.__SEARCH__.folio.example], namespace: folio}
      - {verbs: [get, list], resources: [corpora.__STORE__.folio.example], namespace: folio}
    role:
      name: __ROLE__
      namespace: folio
      mayGrant:
        - {verbs: [get, list, create, delete], resources: [indices.__SEARCH__.folio.example]}
        - {verbs: [get, list], resources: [corpora.__STORE__.folio.example]}
explanation: |
  RBAC treats custom resources like built-in ones. The API server does not validate the names in a rule, so `indexes` or
  `Index` is accepted and grants nothing. A kind is unique only within its API group: `archive.example` also defines
  `Index`, so `apiGroups: ["*"]` grants too much.
