# yaml-language-server: $schema=../../lab.schema.json
id: sn-netpol-default-deny
title: Deny all traffic in a namespace except DNS
domain: services-networking
competency: Define and enforce Network Policies
skills: [egress-policies, network-policies]
docs:
  - title: Network Policies
    url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    search: network policy
    section: The NetworkPolicy resource
  - title: Network Policies
    url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    search: network policy
    section: Default deny all ingress and all egress traffic
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [vaultline, strongroom, bunker]
  seal: [seal-all, shut-all, lock-all]
  names: [names-only, lookups-only, ask-dns]
task: |
  **Context**

  The Pods in namespace `__NS__` can currently send and receive any traffic. They must be isolated, but must still be
  able to resolve DNS names.

  **Task**

  1. Create a NetworkPolicy named `__SEAL__` in namespace `__NS__` that denies all ingress and egress traffic for all
     current and future Pods.
  2. Create a NetworkPolicy named `__NAMES__` in the same namespace that allows egress from all Pods on UDP and TCP port
     `53`, only to the Pods labeled `k8s-app=kube-dns` in namespace `kube-system`.

  Do not restrict the Pods in other namespaces.
passages:
  1: network-policies#deny-all-traffic-by-default
  2: network-policies#allow-egress-to-an-ip-range-and-to-dns
hints:
  - items: [1]
    text: A policy isolates the Pods that it selects for each direction in `policyTypes`. Only traffic that matches an `ingress` or `egress` rule is then allowed.
  - items: [1, 2]
    text: '`podSelector: {}` selects all Pods in the namespace. `kubectl explain networkpolicy.spec.egress` shows where peers and ports go.'
  - items: [2]
    text: 'Use a single item in `to` with a `namespaceSelector` for `kubernetes.io/metadata.name: kube-system` and a `podSelector` for `k8s-app: kube-dns`.'
prepare:
  - kubectl apply -f apps.yaml
checks:
  - id: no-ingress
    kind: probe
    title: All ingress traffic is denied
    why: By default, every Pod can connect to every other Pod, so one compromised Pod can attack the rest.
    weight: 20
    items: [1]
    skills: [network-policies]
    tries:
      - from: {namespace: default, labels: {app: stranger}}
        to: {namespace: __NS__, selector: tier, port: 8080}
        reachable: false
      - from: {namespace: __NS__, pod: safe}
        to: {namespace: __NS__, selector: tier=back, port: 8080}
        reachable: false
      - from: {namespace: default, labels: {app: stranger}}
        to: {namespace: __NS__, selector: tier=back, port: 9090}
        reachable: false
    traffic:
      deny:
        - to: {namespace: __NS__}
  - id: no-egress
    kind: probe
    title: All egress traffic except DNS is denied
    why: Without egress restrictions, a compromised Pod can send data to any destination.
    weight: 15
    items: [2]
    skills: [egress-policies]
    tries:
      - from: {namespace: __NS__, pod: safe}
        to: {namespace: default, selector: app=elsewhere, port: 8080}
        reachable: false
      - from: {namespace: __NS__, labels: {app: brand-new}}
        to: {host: 203.0.113.10, port: 443}
        reachable: false
      - from: {namespace: __NS__, pod: keys}
        to: {namespace: default, selector: app=elsewhere, port: 53}
        reachable: false
      - from: {namespace: __NS__, pod: safe}
        to: {namespace: kube-system, selector: k8s-app=kube-dns, port: 9153}
        reachable: false
      - from: {namespace: __NS__, pod: safe}
        to: {namespace: kube-system, selector: app=old-names, port: 53}
        reachable: false
    traffic:
      deny:
        - from: {namespace: __NS__}
      tolerate:
        - to: {namespace: kube-system, pods: k8s-app=kube-dns}
          ports: [UDP/53, TCP/53]
  - id: lookups
    kind: dns
    title: The Pods can resolve DNS names
    why: A default deny egress policy also blocks DNS, which most applications need before they can connect to anything.
    weight: 15
    items: [2]
    skills: [egress-policies]
    kept: true
    lookups:
      - {from: {namespace: __NS__, pod: safe}, name: elsewhere.default}
      - {from: {namespace: __NS__, pod: keys}, name: elsewhere.default}
      - {from: {namespace: __NS__, labels: {app: brand-new}}, name: kubernetes.default}
  - id: over-tcp
    kind: probe
    title: DNS is also reachable over TCP
    why: Clients retry over TCP when a response is too large for UDP, so blocking TCP breaks only some lookups.
    weight: 5
    items: [2]
    skills: [egress-policies]
    kept: true
    tries:
      - from: {namespace: __NS__, pod: safe}
        to: {host: kube-dns.kube-system, port: 53}
    traffic:
      allow:
        - from: {namespace: __NS__}
          to: {namespace: kube-system, pods: k8s-app=kube-dns}
          ports: [UDP/53, TCP/53]
  - id: other-namespaces
    kind: probe
    title: Other namespaces are not restricted
    why: A policy in the wrong namespace isolates the Pods of another team.
    weight: 5
    kept: true
    traffic:
      keep: [{}]
      tolerate:
        - from: {namespace: __NS__}
        - to: {namespace: __NS__}
  - id: two
    kind: object
    title: NetworkPolicy __SEAL__ denies everything for all Pods
    why: A separate default deny policy keeps the namespace isolated when allow policies are changed or removed.
    weight: 20
    items: [1]
    skills: [egress-policies, network-policies]
    resource: networkpolicies.networking.k8s.io
    namespace: __NS__
    name: __SEAL__
    conditions:
      - that: object.spec.policyTypes.sort() == ["Egress", "Ingress"] && size(object.spec.?ingress.orValue([])) == 0 && size(object.spec.?egress.orValue([])) == 0
        expect: __SEAL__ with the policy types Ingress and Egress, and no rules
        found: '"policy types [" + object.spec.policyTypes.join(", ") + "], ingress rules: " + string(size(object.spec.?ingress.orValue([]))) + ", egress rules: " + string(size(object.spec.?egress.orValue([])))'
      - that: size(requirements(object.spec.podSelector)) == 0
        expect: a podSelector for all Pods
        found: describeRequirements(object.spec.podSelector)
  - id: dns-policy
    kind: object
    title: NetworkPolicy __NAMES__ applies to all Pods
    why: A separate default deny policy keeps the namespace isolated when allow policies are changed or removed.
    weight: 20
    items: [2]
    skills: [egress-policies, network-policies]
    resource: networkpolicies.networking.k8s.io
    namespace: __NS__
    name: __NAMES__
    conditions:
      - that: '"Egress" in object.spec.policyTypes && size(object.spec.?egress.orValue([])) > 0'
        expect: the policy type Egress, with a rule
        found: '"policy types [" + object.spec.policyTypes.join(", ") + "], egress rules: " + string(size(object.spec.?egress.orValue([])))'
      - that: size(requirements(object.spec.podSelector)) == 0
        expect: a podSelector for all Pods
        found: describeRequirements(object.spec.podSelector)
explanation: |
  Once any policy selects a Pod for a direction, only traffic that some policy allows can pass in that direction. The
  DNS rule must select the DNS Pods, because policies apply after the Service address is translated. A rule without
  `to` would allow port 53 to any destination.
