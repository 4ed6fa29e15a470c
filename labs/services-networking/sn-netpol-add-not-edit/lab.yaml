# yaml-language-server: $schema=../../lab.schema.json
id: sn-netpol-add-not-edit
title: Allow traffic with additional NetworkPolicies
domain: services-networking
competency: Define and enforce Network Policies
skills: [network-policies]
docs:
  - title: Network Policies
    url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    search: network policy
    section: The NetworkPolicy resource
  - title: Network Policies
    url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    search: network policy
    section: Behavior of `to` and `from` selectors
difficulty: 2
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [depot, vault, stockroom]
  app: [registry, catalog, archive]
  audit: [audit, inspection, review]
  scanner: [scanner, sniffer, checker]
  port: [5000, 5050, 6000]
task: |
  **Context**

  The security team manages two NetworkPolicies. In namespace `__NS__`, `sealed` denies all ingress to the Pods labeled
  `app=__APP__`. In namespace `__AUDIT__`, `no-way-out` denies all egress except DNS.

  **Task**

  Create additional NetworkPolicies, with names of your choice, so that the Pods labeled `app=__SCANNER__` in
  `__AUDIT__` can connect to the Pods labeled `app=__APP__` in `__NS__` on TCP port `__PORT__`. The connection must work
  through the Service name `__APP__.__NS__`.

  Do not allow or block any other traffic. Do not modify or delete the existing NetworkPolicies.
passages:
  1: network-policies#allow-ingress-from-another-namespace
hints:
  - A connection must be allowed as egress from the client and as ingress to the server. Check what the existing policies deny in each direction.
  - NetworkPolicies are additive, so you need one more policy in each of the two namespaces.
  - Select a namespace by its `kubernetes.io/metadata.name` label, and put the `namespaceSelector` and the `podSelector` in the same list item.
prepare:
  - kubectl apply -f pods.yaml
checks:
  - id: through
    kind: probe
    title: The __SCANNER__ Pods can connect to the Service
    why: A connection times out unless both the egress policies of the client and the ingress policies of the server allow it.
    weight: 50
    items: [1]
    tries:
      - from: {namespace: __AUDIT__, pod: __SCANNER__}
        to: {host: __APP__.__NS__, port: __PORT__}
      - from: {namespace: __AUDIT__, labels: {app: __SCANNER__, shift: night}}
        to: {host: __APP__.__NS__, port: __PORT__}
    traffic:
      allow:
        - from: {namespace: __AUDIT__, pods: app=__SCANNER__}
          to: {namespace: __NS__, pods: app=__APP__}
          ports: [__PORT__]
  - id: nobody-else
    kind: probe
    title: All other traffic is not affected
    why: A rule that matches more Pods, namespaces or ports than necessary gives a compromised Pod more targets.
    weight: 30
    maxPoints: 45
    kept: true
    tries:
      - from: {namespace: __AUDIT__, pod: helper}
        to: {namespace: __NS__, selector: app=__APP__, port: __PORT__}
        reachable: false
      - from: {namespace: default, labels: {app: __SCANNER__}}
        to: {namespace: __NS__, selector: app=__APP__, port: __PORT__}
        reachable: false
      - from: {namespace: __NS__, labels: {app: __SCANNER__}}
        to: {namespace: __NS__, selector: app=__APP__, port: __PORT__}
        reachable: false
      - from: {namespace: __AUDIT__, pod: __SCANNER__}
        to: {namespace: __NS__, selector: app=__APP__, port: 9000}
        reachable: false
      - from: {namespace: __AUDIT__, pod: __SCANNER__}
        to: {namespace: __NS__, selector: app=lift, port: __PORT__}
        reachable: false
      - from: {namespace: __AUDIT__, pod: __SCANNER__}
        to: {host: 203.0.113.20, port: 443}
        reachable: false
      - from: {namespace: __AUDIT__, pod: __SCANNER__}
        to: {namespace: default, selector: app=__APP__, port: __PORT__}
        reachable: false
      - from: {namespace: __AUDIT__, labels: {app: newcomer}}
        to: {namespace: __NS__, selector: app=lift, port: __PORT__}
        reachable: false
    traffic:
      keep: [{}]
      tolerate:
        - from: {namespace: __AUDIT__, pods: app=__SCANNER__}
          to: {namespace: __NS__, pods: app=__APP__}
          ports: [__PORT__]
  - id: sealed-kept
    kind: unchanged
    title: NetworkPolicy sealed is unchanged
    why: Another team manages this policy, and its next rollout would overwrite any manual change.
    weight: 10
    resource: networkpolicies.networking.k8s.io
    namespace: __NS__
    name: sealed
  - id: no-way-out-kept
    kind: unchanged
    title: NetworkPolicy no-way-out is unchanged
    why: This policy selects every Pod in the namespace, so a rule added to it applies to all of them.
    weight: 10
    resource: networkpolicies.networking.k8s.io
    namespace: __AUDIT__
    name: no-way-out
explanation: |
  A connection succeeds only if it is allowed both as egress from the client and as ingress to the server.
  NetworkPolicies are additive, so you can allow it without editing existing ones. Always list `policyTypes` in an
  egress policy, because the default also includes `Ingress`.
