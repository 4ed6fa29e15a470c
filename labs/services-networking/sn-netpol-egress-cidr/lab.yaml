# yaml-language-server: $schema=../../lab.schema.json
id: sn-netpol-egress-cidr
title: Restrict egress to a CIDR range
domain: services-networking
competency: Define and enforce Network Policies
skills: [egress-policies]
docs:
  - title: Network Policies
    url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    search: network policy
    section: The NetworkPolicy resource
difficulty: 3
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [beam, signal, mast]
  app: [exporter, sender, courier]
  policy: [narrow-out, narrow-way, narrow-exit]
  net: [203.0.113, 198.51.100, 192.0.2]
  bad: [66, 77, 99]
task: |
  **Context**

  The Pods labeled `app=__APP__` in namespace `__NS__` send data to a partner's network, `__NET__.0/24`. Their egress
  traffic is not restricted.

  **Task**

  Create a NetworkPolicy named `__POLICY__` in namespace `__NS__` for these Pods:

  1. Allow TCP port `443` to `__NET__.0/24`, except to `__NET__.__BAD__`.
  2. Allow UDP and TCP port `53` to the cluster's DNS Pods.
  3. Deny all other egress traffic.

  Do not restrict ingress traffic or the traffic of other Pods.
passages:
  1: network-policies#allow-egress-to-an-ip-range-and-to-dns
  2: network-policies#allow-egress-to-an-ip-range-and-to-dns
  3: network-policies#overview
hints:
  - items: [3]
    text: Only egress must be restricted, so set `policyTypes` explicitly. If you omit it, it always includes `Ingress`.
  - items: [1]
    text: An `ipBlock` has a `cidr` and an `except` list. See `kubectl explain networkpolicy.spec.egress.to.ipBlock`.
  - items: [1, 2]
    text: 'Use two egress rules: one for the partner''s network on port 443, and one for the Pods labeled `k8s-app=kube-dns` in `kube-system` on port 53.'
prepare:
  - kubectl apply -f pods.yaml
checks:
  - id: partner
    kind: probe
    title: The partner's network is reachable, except for one address
    why: Every additional address or port that a Pod can reach is a way to send data to an untrusted host.
    weight: 35
    items: [1]
    tries:
      - from: {namespace: __NS__, pod: __APP__}
        to: {host: __NET__.10, port: 443}
      - from: {namespace: __NS__, pod: __APP__}
        to: {host: __NET__.250, port: 443}
      - from: {namespace: __NS__, pod: __APP__}
        to: {host: __NET__.__BAD__, port: 443}
        reachable: false
      - from: {namespace: __NS__, labels: {app: __APP__, age: new}}
        to: {host: __NET__.250, port: 443}
    traffic:
      allow:
        - from: {namespace: __NS__, pods: app=__APP__}
          to: {cidr: __NET__.0/24, except: [__NET__.__BAD__/32]}
          ports: [443]
      deny:
        - from: {namespace: __NS__, pods: app=__APP__}
          to: {cidr: __NET__.__BAD__/32}
          ports: [443]
  - id: cluster
    kind: probe
    title: All other destinations are blocked
    why: Restricting egress inside the cluster prevents a compromised Pod from attacking other workloads.
    weight: 35
    items: [3]
    tries:
      - from: {namespace: __NS__, pod: __APP__}
        to: {namespace: __NS__, selector: app=neighbour, port: 8080}
        reachable: false
      - from: {namespace: __NS__, labels: {app: __APP__}}
        to: {namespace: __NS__, selector: app=neighbour, port: 443}
        reachable: false
      - from: {namespace: __NS__, pod: __APP__}
        to: {namespace: kube-system, selector: k8s-app=kube-dns, port: 9153}
        reachable: false
      - from: {namespace: __NS__, pod: __APP__}
        to: {host: __NET__.10, port: 80}
        reachable: false
      - from: {namespace: __NS__, pod: __APP__}
        to: {host: 8.8.8.8, port: 443}
        reachable: false
      - from: {namespace: __NS__, pod: __APP__}
        to: {host: 8.8.8.8, port: 53}
        reachable: false
      - from: {namespace: __NS__, pod: __APP__}
        to: {host: __NET__.10, port: 53}
        reachable: false
    traffic:
      deny:
        - from: {namespace: __NS__, pods: app=__APP__}
      tolerate:
        - to: {cidr: __NET__.0/24}
          ports: [443]
        - to: {pods: k8s-app=kube-dns}
          ports: [UDP/53, TCP/53]
  - id: names
    kind: dns
    title: The Pods can resolve DNS names
    why: An egress policy also blocks DNS unless a rule allows it, so connections by hostname would fail.
    weight: 15
    items: [2]
    kept: true
    lookups:
      - {from: {namespace: __NS__, pod: __APP__}, name: kubernetes.default}
  - id: over-tcp
    kind: probe
    title: DNS is also reachable over TCP
    why: Clients retry over TCP when a response is too large for UDP, so blocking TCP breaks only some lookups.
    weight: 5
    items: [2]
    kept: true
    tries:
      - from: {namespace: __NS__, pod: __APP__}
        to: {host: kube-dns.kube-system, port: 53}
    traffic:
      allow:
        - from: {namespace: __NS__, pods: app=__APP__}
          to: {namespace: kube-system, pods: k8s-app=kube-dns}
          ports: [UDP/53, TCP/53]
  - id: ingress
    kind: probe
    title: Ingress traffic and other Pods are not affected
    why: A policy with the type Ingress and no ingress rules denies all incoming connections to the selected Pods.
    weight: 5
    kept: true
    tries:
      - from: {namespace: __NS__, pod: neighbour}
        to: {namespace: __NS__, selector: app=__APP__, port: 8080}
      - from: {namespace: default}
        to: {namespace: __NS__, selector: app=__APP__, port: 8080}
      - from: {namespace: __NS__, pod: neighbour}
        to: {host: 8.8.8.8, port: 443}
    traffic:
      keep: [{}]
      tolerate:
        - from: {namespace: __NS__, pods: app=__APP__}
  - id: policy
    kind: object
    title: NetworkPolicy __POLICY__ restricts egress
    why: Egress rules have no effect unless policyTypes includes Egress.
    weight: 5
    items: [3]
    resource: networkpolicies.networking.k8s.io
    namespace: __NS__
    name: __POLICY__
    conditions:
      - that: '"Egress" in object.spec.policyTypes'
        expect: the policy type Egress
        found: object.spec.policyTypes
explanation: |
  Listing only `Egress` in `policyTypes` leaves ingress unaffected. If you omit the field, it always includes
  `Ingress`, and a policy without ingress rules then denies all incoming connections. Each `except` entry must be
  within its `cidr`.
