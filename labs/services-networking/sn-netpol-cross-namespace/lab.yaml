# yaml-language-server: $schema=../../lab.schema.json
id: sn-netpol-cross-namespace
title: Allow ingress from Pods in other namespaces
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
  ns: [ledger, accounts, register]
  desk: [desk, office, bureau]
  lobby: [lobby, foyer, hallway]
  role: [clerk, auditor, scribe]
  policy: [books-guard, books-fence, books-watch]
  port: [5432, 5440, 6000]
task: |
  **Context**

  The Pods labeled `tier=books` in namespace `__NS__` accept connections from any source. The namespace `__DESK__-annex`
  is already labeled `team=desk`.

  **Task**

  1. Add the label `team=desk` to the namespace `__DESK__`.
  2. Create a NetworkPolicy named `__POLICY__` in namespace `__NS__` that allows ingress to the `tier=books` Pods only
     on TCP port `__PORT__`, and only from Pods labeled `role=__ROLE__` in namespaces labeled `team=desk`.

  Do not add the label to the namespace `__LOBBY__`. Do not restrict egress traffic or traffic to other Pods in
  `__NS__`.
passages:
  1: kubectl#update-and-delete-objects
  2: network-policies#allow-ingress-from-another-namespace
hints:
  - items: [2]
    text: A `namespaceSelector` matches the labels of namespaces, and a `podSelector` matches the labels of Pods. You need both.
  - items: [2]
    text: Separate items in `from` are combined with OR. To require both selectors, put them in the same item, with a single dash.
  - items: [2]
    text: '`kubectl describe networkpolicy __POLICY__ -n __NS__` should show one `From` entry that has both selectors.'
prepare:
  - kubectl apply -f pods.yaml
checks:
  - id: who
    kind: probe
    title: Only the allowed clients can reach the books Pods
    why: Any user who can create a Pod can choose its labels, so the rule must also restrict the namespace.
    weight: 55
    items: [2]
    tries:
      - from: {namespace: __DESK__-annex, labels: {role: __ROLE__}}
        to: {namespace: __NS__, selector: tier=books, port: __PORT__}
      - from: {namespace: __DESK__, pod: visitor}
        to: {namespace: __NS__, selector: tier=books, port: __PORT__}
        reachable: false
      - from: {namespace: default, labels: {role: __ROLE__}}
        to: {namespace: __NS__, selector: tier=books, port: __PORT__}
        reachable: false
      - from: {namespace: __NS__, labels: {role: __ROLE__}}
        to: {namespace: __NS__, selector: tier=books, port: __PORT__}
        reachable: false
    traffic:
      allow:
        - from: {namespaces: team=desk, pods: role=__ROLE__}
          to: {namespace: __NS__, pods: tier=books}
          ports: [__PORT__]
      deny:
        - to: {namespace: __NS__, pods: tier=books}
          ports: [__PORT__]
  - id: lobby
    kind: absent
    title: Namespace __LOBBY__ does not have the label
    why: The policy allows clients in every namespace with this label.
    weight: 5
    resource: namespaces
    name: __LOBBY__
    where: object.metadata.labels.?team.orValue("") == "desk"
    expect: no label team=desk on __LOBBY__
  - id: other-ports
    kind: probe
    title: Other ports of the books Pods are blocked
    why: A rule without ports allows all of them, including metrics and debug ports that often have no authentication.
    weight: 10
    items: [2]
    tries:
      - from: {namespace: __DESK__, pod: __ROLE__}
        to: {namespace: __NS__, selector: tier=books, port: 9187}
        reachable: false
    traffic:
      deny:
        - to: {namespace: __NS__, pods: tier=books}
      tolerate:
        - ports: [__PORT__]
  - id: label
    kind: object
    title: Namespace __DESK__ is labeled team=desk
    why: A namespaceSelector only matches labels, so Pods in an unlabeled namespace are denied.
    weight: 10
    items: [1]
    resource: namespaces
    name: __DESK__
    conditions:
      - that: object.metadata.labels.team == "desk"
        expect: the label team=desk
        found: 'object.metadata.?labels.?team.hasValue() ? "team=" + object.metadata.labels.team : "no team label"'
  - id: policy
    kind: object
    title: NetworkPolicy __POLICY__ exists in __NS__
    why: A NetworkPolicy only applies to Pods in the same namespace.
    weight: 10
    items: [2]
    resource: networkpolicies.networking.k8s.io
    namespace: __NS__
    name: __POLICY__
    conditions:
      - that: size(object.spec.?ingress.orValue([])) > 0
        expect: at least one ingress rule
        found: '"no ingress rules"'
  - id: others
    kind: probe
    title: Egress and other Pods are not affected
    why: A policy that selects too many Pods or both directions blocks traffic that other applications depend on.
    weight: 10
    kept: true
    tries:
      - from: {namespace: __LOBBY__, pod: visitor}
        to: {namespace: __NS__, selector: tier=front, port: 8080}
      - from: {namespace: __DESK__, pod: visitor}
        to: {namespace: __NS__, selector: tier=front, port: 8080}
      - from: {namespace: __NS__, selector: tier=books}
        to: {namespace: __NS__, selector: tier=front, port: 8080}
    traffic:
      keep: [{}]
      tolerate:
        - to: {namespace: __NS__, pods: tier=books}
explanation: |
  With a dash before `podSelector`, the rule would have two entries. It would allow all Pods in the matching
  namespaces, and also matching Pods in the policy's own namespace. Selecting namespaces by label rather than by name
  covers those that the team adds later.
