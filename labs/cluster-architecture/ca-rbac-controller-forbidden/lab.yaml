# yaml-language-server: $schema=../../lab.schema.json
id: ca-rbac-controller-forbidden
title: Give a controller access to the API
domain: cluster-architecture
competency: Manage role based access control (RBAC)
skills: [service-accounts, rbac]
pages: [service-accounts, rbac]
docs:
  - {title: Configure Service Accounts for Pods, url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/}
  - {title: Using RBAC Authorization, url: https://kubernetes.io/docs/reference/access-authn-authz/rbac/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: lantern
values:
  ns: [wick, tallow, ember]
  mark: [trimmed, checked, swept]
hidesFault: true
task: |
  **Context**

  The Deployment `trimmer` in namespace `lantern` runs a controller that should add the annotation `__MARK__=yes` to
  every Pod in namespace `__NS__`. The controller is running, but no Pods have been annotated.

  **Task**

  1. Investigate and fix the problem so that the controller annotates all current and future Pods in `__NS__`.
  2. Grant its ServiceAccount, `trimmer`, only the permissions that it needs, and only in `__NS__`.

  Do not modify the ServiceAccount or the Deployment `display`, which also uses it and must not receive a token. Do
  not annotate the Pods manually.
passages:
  1: service-accounts#disable-the-token-mount
  2: rbac#create-roles-and-bindings-with-kubectl
symptoms:
  - {passage: logs#overview, tutorial: troubleshooting}
  - {items: [2], passage: rbac#create-roles-and-bindings-with-kubectl, tutorial: rbac}
hints:
  - items: [1]
    text: Check `kubectl logs deployment/trimmer -n lantern`. kubectl falls back to `localhost:8080` when it has no credentials. Is a token mounted in the Pod?
  - items: [1, 2]
    text: A Pod can override its ServiceAccount's setting; see `kubectl explain pod.spec.automountServiceAccountToken`. Once the Pod has a token, the log shows which requests are forbidden.
  - items: [1, 2]
    text: 'Set `automountServiceAccountToken: true` in the Deployment''s Pod template. In `__NS__`, create a Role that allows `list` and `patch` on Pods, and bind it to `lantern:trimmer`.'
prepare:
  - kubectl create -f lantern.yaml
  - sleep 120
checks:
  - id: marked
    kind: converge
    title: The controller annotates current and new Pods
    why: Manually added annotations do not cover Pods that are created later.
    weight: 45
    items: [1]
    after: [2]
    skills: [service-accounts]
    first:
      - run: kubectl run late -n __NS__ --image=nginx:1.29
        expect: a namespace __NS__ that accepts new Pods
        found: a new Pod cannot be created there
    resource: pods
    namespace: __NS__
    within: 90
    conditions:
      - that: objects.all(p, p.metadata.?annotations.?__MARK__.orValue("") == "yes")
        expect: every Pod in __NS__ annotated by the controller
        found: >-
          string(size(objects.filter(p, p.metadata.?annotations.?__MARK__.orValue("") == "yes"))) + " of " + string(size(objects)) +
          " Pods, including a newly created one"
  - id: rights
    kind: authz
    title: The ServiceAccount has only the permissions it needs
    why: An attacker who compromises the controller gains all of its permissions.
    weight: 35
    items: [2]
    skills: [rbac]
    user: system:serviceaccount:lantern:trimmer
    allow:
      - {verbs: [list, patch], resources: [pods], namespace: __NS__}
    deny:
      - {verbs: [delete, deletecollection, create], resources: [pods], namespace: __NS__}
      - {verbs: [list, get], resources: [secrets], namespace: __NS__}
      - {verbs: [patch], resources: [deployments.apps], namespace: __NS__}
      - {verbs: [list, patch], resources: [pods], namespace: lantern}
      - {verbs: [list, patch], resources: [pods], namespace: default}
    mayGain:
      - {verbs: [get, watch], resources: [pods], namespace: __NS__}
  - id: account
    kind: unchanged
    title: The ServiceAccount and the Deployment display are unchanged
    why: Enabling automounting on the ServiceAccount exposes its token to every Pod that uses it.
    weight: 15
    resource: serviceaccounts
    namespace: lantern
    name: trimmer
    allowRecreate: true
    fields: [automountServiceAccountToken]
    objects:
      - {resource: serviceaccounts, namespace: lantern, name: trimmer, allowRecreate: true}
      - {resource: deployments.apps, namespace: lantern, name: display, allowRecreate: true}
  - id: not-manual
    kind: absent
    title: No Pod was annotated manually
    why: Manually added annotations hide that the controller does not work.
    weight: 5
    resource: pods
    namespace: __NS__
    where: object.metadata.?annotations.?__MARK__.hasValue() && !object.metadata.managedFields.exists(f, f.manager == "trimmer")
    expect: no Pod that was annotated manually
explanation: |
  Without a ServiceAccount token, kubectl in a Pod does not use the in-cluster configuration and falls back to
  `localhost:8080`. That first problem hid the second. A `Forbidden` error names the user, verb, resource and namespace,
  but only of the first request that failed.
