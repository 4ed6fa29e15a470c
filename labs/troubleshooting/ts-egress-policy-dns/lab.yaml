# yaml-language-server: $schema=../../lab.schema.json
id: ts-egress-policy-dns
title: Requests fail despite an egress allow rule
domain: troubleshooting
competency: Troubleshoot services and networking
skills: [dns-failures, egress-policies]
pages: [network-policies, dns]
docs:
  - title: Network Policies
    url: https://kubernetes.io/docs/concepts/services-networking/network-policies/
    search: network policy
    section: The NetworkPolicy resource
  - {title: Debugging DNS Resolution, url: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [foundry, smelter, rolling-mill]
  mine: [quarry, gravel-pit, claypit]
  app: [melter, caster, presser]
  service: [ore, sand, lime]
task: |
  **Context**

  NetworkPolicies isolate the Pods in namespace `__NS__`. Egress is allowed only to the Pods of the Service
  `__SERVICE__` in namespace `__MINE__`, on port `8080`. However, this request from the Pod `__APP__` fails:
  `curl -m 5 http://__SERVICE__.__MINE__:8080/`

  **Task**

  1. Allow all current and future Pods in `__NS__` to query the cluster DNS Pods over both UDP and TCP.
  2. Ensure that the request succeeds.

  Do not allow any other traffic. Do not modify the existing NetworkPolicies or Pods.
passages:
  1: network-policies#allow-egress-to-an-ip-range-and-to-dns
symptoms:
  - {passage: network-policies#allow-egress-to-an-ip-range-and-to-dns, tutorial: network-policies}
hints:
  - items: [1, 2]
    text: Run the request in the Pod twice, first with the Service's name and then with its cluster IP. Which step fails?
  - items: [1]
    text: A Pod sends DNS queries to the address in its `/etc/resolv.conf`. Those queries are egress traffic too.
  - items: [1]
    text: Create a NetworkPolicy that allows egress on UDP and TCP port 53. In a single `to` entry, select the namespace `kubernetes.io/metadata.name=kube-system` and the Pods `k8s-app=kube-dns`.
prepare:
  - kubectl apply -f works.yaml
checks:
  - id: lookups
    kind: dns
    title: Existing and new Pods can resolve names
    why: A default-deny egress policy also blocks DNS, so Pods cannot reach even the allowed Services by name.
    weight: 35
    items: [1]
    skills: [dns-failures, egress-policies]
    with:
      service: {resource: services, namespace: default, name: kubernetes}
    lookups:
      - {from: {namespace: __NS__, pod: __APP__}, name: kubernetes.default, addresses: '[service.spec.clusterIP]'}
      - {from: {namespace: __NS__, labels: {app: new-pod}}, name: kubernetes.default}
  - id: over-tcp
    kind: probe
    title: DNS is reachable over UDP and TCP
    why: Clients retry over TCP when a response is too large for UDP, so blocking TCP causes intermittent failures.
    weight: 10
    items: [1]
    skills: [egress-policies]
    tries:
      - from: {namespace: __NS__, pod: __APP__}
        to: {host: kube-dns.kube-system, port: 53}
    traffic:
      allow:
        - from: {namespace: __NS__}
          to: {namespace: kube-system, pods: k8s-app=kube-dns}
          ports: [UDP/53, TCP/53]
  - id: works
    kind: probe
    title: The request from __APP__ succeeds
    why: The request needs both a DNS lookup and a connection to the Service, so the policies must allow both.
    weight: 35
    items: [2]
    after: [1]
    skills: [dns-failures]
    tries:
      - from: {namespace: __NS__, pod: __APP__}
        to: {host: __SERVICE__.__MINE__, port: 8080, body: __SERVICE__}
  - id: strict
    kind: probe
    title: All other traffic is still blocked
    why: Any extra egress gives a compromised Pod a way to reach other workloads or exfiltrate data.
    weight: 10
    maxPoints: 45
    kept: true
    tries:
      - from: {namespace: __NS__, pod: __APP__}
        to: {namespace: __MINE__, selector: app=__SERVICE__, port: 9090}
        reachable: false
      - from: {namespace: __NS__, pod: __APP__}
        to: {namespace: __MINE__, selector: app=winch, port: 8080}
        reachable: false
      - from: {namespace: __NS__, pod: __APP__}
        to: {namespace: default, selector: app=elsewhere, port: 53}
        reachable: false
      - from: {namespace: __NS__, pod: __APP__}
        to: {namespace: kube-system, selector: k8s-app=kube-dns, port: 9153}
        reachable: false
      - from: {namespace: __NS__, pod: __APP__}
        to: {namespace: kube-system, selector: app=old-names, port: 53}
        reachable: false
      - from: {namespace: __NS__, labels: {app: new-pod}}
        to: {host: 203.0.113.10, port: 443}
        reachable: false
      - from: {namespace: default, labels: {app: outsider}}
        to: {namespace: __NS__, selector: app=__APP__, port: 8080}
        reachable: false
    traffic:
      deny:
        - from: {namespace: __NS__}
        - to: {namespace: __NS__}
      tolerate:
        - from: {namespace: __NS__}
          to: {namespace: __MINE__, pods: app=__SERVICE__}
          ports: [8080]
        - from: {namespace: __NS__}
          to: {namespace: kube-system, pods: k8s-app=kube-dns}
          ports: [UDP/53, TCP/53]
  - id: closed-kept
    kind: unchanged
    title: The NetworkPolicy closed is unchanged
    why: This default-deny policy isolates every Pod in the namespace, so loosening it exposes all of them.
    weight: 4
    resource: networkpolicies.networking.k8s.io
    namespace: __NS__
    name: closed
    allowRecreate: true
  - id: way-kept
    kind: unchanged
    title: The NetworkPolicy to-__SERVICE__ is unchanged
    why: NetworkPolicies are additive, and a policy with a single purpose is easier to review and remove.
    weight: 3
    resource: networkpolicies.networking.k8s.io
    namespace: __NS__
    name: to-__SERVICE__
    allowRecreate: true
  - id: pod-kept
    kind: unchanged
    title: The existing Pods are unchanged
    why: A workaround in one Pod does not help the other Pods in the namespace.
    weight: 3
    resource: pods
    namespace: __NS__
    name: __APP__
    allowRecreate: true
    fields: [metadata.labels, spec.containers, spec.hostAliases, spec.dnsPolicy]
    objects:
      - {resource: pods, allowRecreate: true}
explanation: |
  A default-deny egress policy also blocks DNS. The rule must select the CoreDNS Pods rather than the Service's IP
  address, because policies apply after that address is translated to a Pod's. A rule without `to` allows port 53 to
  any destination, which is a common way to exfiltrate data.
