# yaml-language-server: $schema=../../lab.schema.json
id: sn-netpol-choose-file
title: Choose the least permissive NetworkPolicy
domain: services-networking
competency: Define and enforce Network Policies
skills: [network-policies]
docs:
  - {title: Network Policies, url: https://kubernetes.io/docs/concepts/services-networking/network-policies/}
difficulty: 2
minutes: 6
kubernetes: current
namespace: __BACK__
values:
  front: [foyer, gangway, box-office]
  back: [backstage, wings, workshop]
  fits: [maple, larch, alder]
  joined: [birch, cedar, rowan]
  wide: [elm, hazel, willow]
  ported: [oak, pine, yew]
task: |
  **Context**

  The namespaces `__FRONT__` and `__BACK__` have default deny NetworkPolicies. The Pods labeled `app=usher` in
  `__FRONT__` must be able to reach the Pods labeled `app=props` in `__BACK__` through the Service `props`.

  **Task**

  1. Review the NetworkPolicies in `~/__JOINED__.yaml`, `~/__PORTED__.yaml`, `~/__FITS__.yaml` and `~/__WIDE__.yaml`.
  2. Apply the one file that allows only this traffic.

  Do not edit the files or the policies that they create. Do not modify or delete the existing NetworkPolicies.
  Do not allow any other traffic.
given: [__JOINED__.yaml, __PORTED__.yaml, __FITS__.yaml, __WIDE__.yaml]
ungradedItems: [1]
passages:
  1: network-policies#allow-ingress-from-another-namespace
  2: network-policies#allow-ingress-from-another-namespace
hints:
  - items: [2]
    text: 'Compare three things in each file: the Pods that it selects, the peers that it allows, and the ports.'
  - items: [2]
    text: NetworkPolicies apply after the Service address is translated, so the port must be the container port. Check the `targetPort` in `kubectl get service props -n __BACK__ -o yaml`.
  - items: [2]
    text: Two selectors in the same item of `from` must both match. If they are separate items, each with a dash, either one is enough.
prepare:
  - kubectl apply -f theatre.yaml
checks:
  - id: works
    kind: probe
    title: The usher Pods can reach the props Pods
    why: A NetworkPolicy matches the port of the Pod, so a rule for the Service port does not allow the traffic.
    weight: 40
    items: [2]
    tries:
      - from: {namespace: __FRONT__, pod: usher}
        to: {host: props.__BACK__, port: 80, body: props}
      - from: {namespace: __FRONT__, labels: {app: usher}}
        to: {namespace: __BACK__, selector: app=props, port: 8080}
    traffic:
      allow:
        - from: {namespace: __FRONT__, pods: app=usher}
          to: {namespace: __BACK__, pods: app=props}
          ports: [8080]
  - id: tight
    kind: probe
    title: All other traffic is still denied
    why: Selectors in separate list items are combined with OR, so one extra dash can allow a whole namespace.
    weight: 10
    maxPoints: 45
    kept: true
    tries:
      - from: {namespace: __FRONT__, pod: guest}
        to: {namespace: __BACK__, selector: app=props, port: 8080}
        reachable: false
      - from: {namespace: default, labels: {app: usher}}
        to: {namespace: __BACK__, selector: app=props, port: 8080}
        reachable: false
      - from: {namespace: __BACK__, labels: {app: usher}}
        to: {namespace: __BACK__, selector: app=props, port: 8080}
        reachable: false
      - from: {namespace: __FRONT__, pod: usher}
        to: {namespace: __BACK__, selector: app=props, port: 9090}
        reachable: false
      - from: {namespace: __FRONT__, pod: usher}
        to: {namespace: __BACK__, selector: app=paint, port: 8080}
        reachable: false
    traffic:
      deny:
        - from: {namespace: __FRONT__}
        - to: {namespace: __FRONT__}
        - to: {namespace: __BACK__}
      tolerate:
        - from: {namespace: __FRONT__, pods: app=usher}
          to: {namespace: __BACK__, pods: app=props}
          ports: [8080]
        - to: {namespace: kube-system, pods: k8s-app=kube-dns}
          ports: [UDP/53, TCP/53]
  - id: one
    kind: object
    title: Only the correct file is applied
    why: NetworkPolicies are additive, so a permissive policy stays in effect even when a stricter one is added.
    weight: 35
    items: [2]
    resource: networkpolicies.networking.k8s.io
    namespace: __BACK__
    with:
      front: {resource: networkpolicies.networking.k8s.io, namespace: __FRONT__}
    conditions:
      - that: (objects + front).map(p, p.metadata.name).filter(name, !(name in ["closed", "lookups"])) == ["__FITS__-in", "__FITS__-out"]
        expect: only the policies of the least permissive file that works
  - id: unedited
    kind: object
    title: The applied policies match their file
    why: A policy that is edited in the cluster no longer matches the file that was reviewed.
    weight: 5
    kept: true
    resource: networkpolicies.networking.k8s.io
    namespace: __BACK__
    with:
      front: {resource: networkpolicies.networking.k8s.io, namespace: __FRONT__}
    conditions:
      - that: >-
          (objects + front).all(p, p.spec == {
          "__FITS__-in": {"podSelector": {"matchLabels": {"app": "props"}}, "policyTypes": ["Ingress"], "ingress":
          [{"from": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "__FRONT__"}}, "podSelector": {"matchLabels": {"app": "usher"}}}], "ports": [{"port": 8080, "protocol": "TCP"}]}]},
          "__FITS__-out": {"podSelector": {"matchLabels": {"app": "usher"}}, "policyTypes": ["Egress"], "egress":
          [{"to": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "__BACK__"}}, "podSelector": {"matchLabels": {"app": "props"}}}], "ports": [{"port": 8080, "protocol": "TCP"}]}]},
          "__JOINED__-in": {"podSelector": {"matchLabels": {"app": "props"}}, "policyTypes": ["Ingress"], "ingress":
          [{"from": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "__FRONT__"}}}, {"podSelector": {"matchLabels": {"app": "usher"}}}], "ports": [{"port": 8080, "protocol": "TCP"}]}]},
          "__JOINED__-out": {"podSelector": {}, "policyTypes": ["Egress"], "egress":
          [{"to": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "__BACK__"}}, "podSelector": {"matchLabels": {"app": "props"}}}], "ports": [{"port": 8080, "protocol": "TCP"}]}]},
          "__PORTED__-in": {"podSelector": {"matchLabels": {"app": "props"}}, "policyTypes": ["Ingress"], "ingress":
          [{"from": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "__FRONT__"}}, "podSelector": {"matchLabels": {"app": "usher"}}}], "ports": [{"port": 80, "protocol": "TCP"}]}]},
          "__PORTED__-out": {"podSelector": {"matchLabels": {"app": "usher"}}, "policyTypes": ["Egress"], "egress":
          [{"to": [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "__BACK__"}}, "podSelector": {"matchLabels": {"app": "props"}}}], "ports": [{"port": 80, "protocol": "TCP"}]}]},
          "__WIDE__-in": {"podSelector": {"matchLabels": {"app": "props"}}, "policyTypes": ["Ingress"], "ingress":
          [{}]},
          "__WIDE__-out": {"podSelector": {"matchLabels": {"app": "usher"}}, "policyTypes": ["Egress"], "egress":
          [{}]}
          }[?p.metadata.name].orValue(p.spec))
        expect: the policies as the file defines them
        found: (front + objects).filter(p, !(p.metadata.name in ["closed", "lookups"])).map(p, p.metadata.name).join(" or ") + " with other rules"
  - id: lookups-kept
    kind: unchanged
    title: NetworkPolicy lookups is unchanged
    why: The Pods in the namespace depend on this policy for DNS.
    weight: 4
    objects:
      - {resource: networkpolicies.networking.k8s.io, namespace: __FRONT__, name: lookups, allowRecreate: true}
  - id: closed-front
    kind: unchanged
    title: The existing NetworkPolicies in __FRONT__ are unchanged
    why: Without the default deny policy, any Pod that no other policy selects can send and receive all traffic.
    weight: 3
    resource: networkpolicies.networking.k8s.io
    namespace: __FRONT__
    name: closed
    objects:
      - {resource: networkpolicies.networking.k8s.io, namespace: __FRONT__}
  - id: closed-back
    kind: unchanged
    title: NetworkPolicy closed in __BACK__ and the files are unchanged
    why: Without the default deny policy, the other Pods in the namespace accept connections from any source.
    weight: 3
    resource: networkpolicies.networking.k8s.io
    namespace: __BACK__
    name: closed
    paths: [__JOINED__.yaml, __PORTED__.yaml, __FITS__.yaml, __WIDE__.yaml]
explanation: |
  Selectors in one entry of `from` or `to` are combined with AND, and separate entries with OR. A file that makes the
  connection work is not necessarily the right one, so also test a client that must be denied. Because policies are
  additive, a second policy cannot restrict one that is too permissive.
