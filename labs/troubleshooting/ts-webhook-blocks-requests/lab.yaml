# yaml-language-server: $schema=../../lab.schema.json
id: ts-webhook-blocks-requests
title: API server rejects all changes to workloads
domain: troubleshooting
competency: Troubleshoot cluster components
skills: [apiserver, pod-security, inspect-resources]
pages: [control-plane]
docs:
  - {title: Dynamic Admission Control, url: https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/}
  - {title: Controlling Access to the Kubernetes API, url: https://kubernetes.io/docs/concepts/security/controlling-access/}
difficulty: 2
minutes: 6
kubernetes: current
profile: solo
namespace: bakery
values:
  addon:
    - {addon: turnstile, mutating: workload-defaults, validating: workload-rules, other: route-rules}
    - {addon: doorman, mutating: baseline-defaults, validating: baseline-checks, other: hostname-checks}
  count: [3, 4]
task: |
  **Context**

  The add-on `__ADDON__` is no longer needed, and was uninstalled by deleting its namespace. Since then, the API server
  rejects requests to create or update workloads in all application namespaces.

  **Task**

  1. Fix the cause, so that objects can be created and updated again in every namespace.
  2. Scale the Deployment `ovens` in namespace `bakery` to __COUNT__ replicas, and ensure that they are available.

  Do not change the configuration of kube-apiserver, or any object that belongs to another add-on.
passages:
  1: control-plane#if-the-api-server-rejects-changes
symptoms:
  - {passage: control-plane#if-kubectl-works, tutorial: control-plane}
  - {items: [2], passage: control-plane#if-kubectl-works}
hints:
  - items: [1, 2]
    text: Try to scale the Deployment, and read the error. It names the component that the API server cannot reach.
  - items: [1]
    text: Webhook configurations are cluster-scoped, so they remain when a namespace is deleted. There are two kinds, mutating and validating.
  - items: [1]
    text: Find the configurations whose `clientConfig` refers to the namespace `__ADDON__-system`, and delete them. They are `__MUTATING__` and `__VALIDATING__`.
prepare:
  - kubectl apply -f bakery.yaml
  - settle
  - kubectl apply -f webhooks.yaml
checks:
  - id: accepted
    kind: converge
    title: Objects can be created and updated in every namespace
    why: If a webhook with the failure policy Fail is unreachable, the API server rejects every request that it matches.
    weight: 50
    items: [1]
    skills: [apiserver, pod-security, inspect-resources]
    first:
      - kubectl create namespace admission-test
      - run: kubectl create configmap sample -n admission-test
        expect: objects can be created in a new namespace
      - run: kubectl label configmap sample -n admission-test updated=true
        expect: objects can be updated
      - run: kubectl create deployment sample -n admission-test --image=nginx:1.29
        expect: Deployments can be created
    resource: pods
    namespace: admission-test
    within: 15
    hold: 0
    conditions:
      - that: size(objects) == 1
        expect: Pods can be created in a new namespace
        found: '"the Pods of a new Deployment are rejected"'
  - id: scaled
    kind: converge
    title: ovens has __COUNT__ available replicas
    why: Controllers are subject to admission too, so a ReplicaSet cannot create Pods while a webhook is failing.
    weight: 35
    items: [2]
    after: [1]
    skills: [apiserver]
    resource: deployments.apps
    namespace: bakery
    name: ovens
    conditions:
      - that: object.spec.replicas == __COUNT__ && replicas(object).available == __COUNT__
        expect: __COUNT__ available replicas
        found: replicas(object).available
  - id: other-kept
    kind: unchanged
    title: The objects of other add-ons are unchanged
    why: Deleting every webhook configuration also turns off the policies that are still in use.
    weight: 10
    resource: validatingwebhookconfigurations.admissionregistration.k8s.io
    name: __OTHER__
    allowRecreate: true
    fields: [webhooks]
    objects:
      - {resource: validatingwebhookconfigurations.admissionregistration.k8s.io, name: __OTHER__, allowRecreate: true}
      - {namespace: kube-system, except: [pods/*, leases/*, secrets/*], allowRecreate: true}
      - {namespace: kube-flannel, allowRecreate: true}
      - {resource: deployments.apps, except: [ovens], allowRecreate: true}
      - {resource: apiservices.apiregistration.k8s.io, name: v1beta1.metrics.k8s.io, allowRecreate: true}
  - id: apiserver-kept
    kind: unchanged
    title: The configuration of kube-apiserver is unchanged
    why: Disabling the webhook admission plugins turns off all current and future webhooks.
    weight: 5
    host: controlplane
    path: /etc/kubernetes/manifests/kube-apiserver.yaml
mayDisable: [webhooks]
explanation: |
  With `failurePolicy: Fail`, an unreachable webhook rejects every matching request, including those of controllers.
  Mutating webhooks run first, so the error names the validating webhook only after the mutating one is fixed.
  Requests for webhook configurations never go to webhooks, so you can always delete them.
