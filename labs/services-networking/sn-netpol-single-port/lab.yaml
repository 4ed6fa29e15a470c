# yaml-language-server: $schema=../../lab.schema.json
id: sn-netpol-single-port
title: Allow ingress from one client on one port
domain: services-networking
competency: Define and enforce Network Policies
skills: [network-policies]
docs:
  - title: Network Policies
    url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    search: network policy
    section: The NetworkPolicy resource
difficulty: 1
minutes: 4
kubernetes: current
namespace: __NS__
values:
  ns: [pantry, canteen, galley]
  policy: [shelf-guard, shelf-fence, shelf-watch]
  client: [cook, baker, brewer]
  port: [6379, 6400, 7000]
task: |
  **Context**

  The Pods labeled `job=shelf` in namespace `__NS__` listen on ports `__PORT__` and `9100`, and accept connections from
  any source.

  **Task**

  Create a NetworkPolicy named `__POLICY__` in namespace `__NS__` that allows ingress to the `job=shelf` Pods only from
  Pods labeled `job=__CLIENT__` in the same namespace, and only on TCP port `__PORT__`.

  Do not restrict egress traffic or traffic to other Pods.
passages:
  1: network-policies#allow-ingress-from-specific-pods
hints:
  - '`spec.podSelector` selects the Pods to protect. The selectors in `from` select the clients.'
  - Traffic must match both `from` and `ports` of an ingress rule. A `podSelector` alone matches Pods in the policy's namespace.
  - 'Use `podSelector: {matchLabels: {job: shelf}}` and `ingress: [{from: [{podSelector: ...}], ports: [{port: __PORT__}]}]`.'
prepare:
  - kubectl apply -f pods.yaml
checks:
  - id: open
    kind: probe
    title: Only the __CLIENT__ Pods can connect to port __PORT__
    why: Pods in other namespaces can have the same labels, so the rule must only match Pods in this namespace.
    weight: 45
    items: [1]
    tries:
      - from: {namespace: __NS__, pod: __CLIENT__}
        to: {namespace: __NS__, selector: job=shelf, port: __PORT__}
      - from: {namespace: __NS__, labels: {job: __CLIENT__, shift: night}}
        to: {namespace: __NS__, selector: job=shelf, port: __PORT__}
      - from: {namespace: __NS__, pod: waiter}
        to: {namespace: __NS__, selector: job=shelf, port: __PORT__}
        reachable: false
      - from: {namespace: default, labels: {job: __CLIENT__}}
        to: {namespace: __NS__, selector: job=shelf, port: __PORT__}
        reachable: false
    traffic:
      allow:
        - from: {namespace: __NS__, pods: job=__CLIENT__}
          to: {namespace: __NS__, pods: job=shelf}
          ports: [__PORT__]
      deny:
        - to: {namespace: __NS__, pods: job=shelf}
          ports: [__PORT__]
  - id: other-ports
    kind: probe
    title: Other ports are blocked
    why: A rule without ports allows the client to connect to every port of the selected Pods.
    weight: 35
    items: [1]
    tries:
      - from: {namespace: __NS__, pod: __CLIENT__}
        to: {namespace: __NS__, selector: job=shelf, port: 9100}
        reachable: false
      - from: {namespace: __NS__, pod: waiter}
        to: {namespace: __NS__, selector: job=shelf, port: 9100}
        reachable: false
    traffic:
      deny:
        - to: {namespace: __NS__, pods: job=shelf}
      tolerate:
        - ports: [__PORT__]
  - id: others
    kind: probe
    title: Egress and other Pods are not affected
    why: A policy that selects too many Pods or both directions blocks traffic that other applications depend on.
    weight: 10
    kept: true
    tries:
      - from: {namespace: __NS__, pod: waiter}
        to: {namespace: __NS__, selector: job=__CLIENT__, port: 8080}
      - from: {namespace: __NS__, pod: __CLIENT__}
        to: {namespace: __NS__, selector: job=waiter, port: 8080}
      - from: {namespace: __NS__, selector: job=shelf}
        to: {namespace: __NS__, selector: job=waiter, port: 8080}
    traffic:
      keep: [{}]
      tolerate:
        - to: {namespace: __NS__, pods: job=shelf}
  - id: policy
    kind: object
    title: NetworkPolicy __POLICY__ selects the shelf Pods
    why: The podSelector determines which Pods are protected, and Pods that no policy selects accept all traffic.
    weight: 10
    items: [1]
    resource: networkpolicies.networking.k8s.io
    namespace: __NS__
    name: __POLICY__
    conditions:
      - that: 'selects(object.spec.podSelector, {"job": "shelf"})'
        expect: a podSelector for job=shelf
        found: '"the podSelector {" + describeRequirements(object.spec.podSelector).join(", ") + "}"'
explanation: |
  Traffic is allowed if it matches any rule, and it must match both the `from` and the `ports` of that rule. A rule
  without `ports` allows all ports, and a rule without `from` allows all sources. Delete everything from a copied
  example that the task does not ask for.
