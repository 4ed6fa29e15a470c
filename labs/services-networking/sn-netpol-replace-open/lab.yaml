# yaml-language-server: $schema=../../lab.schema.json
id: sn-netpol-replace-open
title: Replace an overly permissive NetworkPolicy
domain: services-networking
competency: Define and enforce Network Policies
skills: [network-policies]
pages: [network-policies]
docs:
  - {title: Network Policies, url: https://kubernetes.io/docs/concepts/services-networking/network-policies/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: clinic
values:
  policies: [{open: from-laboratory, narrow: from-reception, openapp: laboratory, narrowapp: reception}, {open: from-reception, narrow: from-laboratory, openapp: reception, narrowapp: laboratory}]
  drafts: [{right: draft-3, team: draft-1, range: draft-4, udp: draft-2}, {right: draft-2, team: draft-4, range: draft-1, udp: draft-3}]
given: [__RIGHT__.yaml, __TEAM__.yaml, __RANGE__.yaml, __UDP__.yaml]
task: |
  **Context**

  Because of one NetworkPolicy in namespace `clinic`, every Pod in the cluster can connect to the `app=charts` Pods on
  TCP port `8080`. The only clients that still rely on that policy are the `app=backup` Pods in namespace `offsite`.

  **Task**

  1. Find and delete that NetworkPolicy.
  2. Review `~/draft-1.yaml`, `~/draft-2.yaml`, `~/draft-3.yaml` and `~/draft-4.yaml`. Apply only the least permissive
     one that keeps the backup connections working.

  Do not edit the drafts or the policy that you apply. Do not modify the other NetworkPolicies or any labels.
passages:
  1: network-policies#inspect-and-test-policies
  2: network-policies#allow-ingress-from-another-namespace
hints:
  - items: [1, 2]
    text: Separate items under `from` are alternatives, and an empty `namespaceSelector` matches every namespace.
  - items: [2]
    text: Check which namespaces each draft selects with `kubectl get namespaces --show-labels`.
  - items: [2]
    text: Compare the ports too. `endPort` allows a range, and the protocol must match.
prepare:
  - kubectl create -f clinic.yaml
checks:
  - id: deleted
    kind: absent
    title: The permissive NetworkPolicy is deleted
    why: NetworkPolicies are additive, so a stricter policy cannot deny what another one allows.
    weight: 51
    items: [1]
    goal: true
    resource: networkpolicies.networking.k8s.io
    namespace: clinic
    name: __OPEN__
    expect: no NetworkPolicy that allows every Pod in the cluster
  - id: traffic
    kind: probe
    title: The backup connections work
    why: Without a replacement for the deleted policy, the default deny policy blocks the backups.
    weight: 6
    items: [2]
    kept: true
    tries:
      - from: {namespace: offsite, pod: backup}
        to: {namespace: clinic, selector: app=charts, port: 8080}
    traffic:
      allow:
        - from: {namespace: offsite, pods: app=backup}
          to: {namespace: clinic, pods: app=charts}
          ports: [8080]
  - id: unedited
    kind: file
    title: The applied policy matches its draft
    why: A policy that is edited in the cluster no longer matches the draft that was reviewed.
    weight: 2
    maxPoints: 45
    kept: true
    path: __RIGHT__.yaml
    as: yaml
    with:
      policy: {resource: networkpolicies.networking.k8s.io, namespace: clinic, name: __RIGHT__}
    conditions:
      - that: policy == null || policy.spec == value.spec
        expect: the policy as the draft defines it
        found: >-
          policy.spec.?ingress.orValue([]).map(r, "a rule for " + r.?from.orValue([]).map(peer, peer.map(key,
          key).join(" with ")).join(" or "))
  - id: draft
    kind: object
    title: Only the least permissive working draft is applied
    why: Policies that are not needed make it harder to tell which traffic is allowed.
    weight: 35
    items: [2]
    resource: networkpolicies.networking.k8s.io
    conditions:
      - that: objects.map(p, p.metadata.name).filter(n, !(n in ["default-deny", "from-monitoring", "__OPEN__", "__NARROW__"])) == ["__RIGHT__"]
        expect: exactly one new NetworkPolicy, from the least permissive draft that works
  - id: deny
    kind: unchanged
    title: The default deny policy, the labels and the drafts are unchanged
    why: Pods that no policy selects accept all traffic.
    weight: 2
    resource: networkpolicies.networking.k8s.io
    namespace: clinic
    name: default-deny
    allowRecreate: true
    fields: [spec]
    paths: [__RIGHT__.yaml, __TEAM__.yaml, __RANGE__.yaml, __UDP__.yaml]
    objects:
      - {resource: namespaces, fields: [metadata.labels], allowDelete: true}
      - {resource: pods, fields: [metadata.labels], allowDelete: true, allowRecreate: true}
  - id: monitoring
    kind: unchanged
    title: The policy for metrics is unchanged
    why: Its clients lose their access without it.
    weight: 2
    resource: networkpolicies.networking.k8s.io
    namespace: clinic
    name: from-monitoring
    allowRecreate: true
    fields: [spec]
  - id: client
    kind: unchanged
    title: The policy for the other application is unchanged
    why: Its clients lose their access without it.
    weight: 2
    resource: networkpolicies.networking.k8s.io
    namespace: clinic
    name: __NARROW__
    allowRecreate: true
    fields: [spec]
explanation: |
  Policies are additive, so one permissive policy defeats a default deny policy, and adding a stricter one changes
  nothing. An empty `namespaceSelector` matches all namespaces. In `__NARROW__`, a `podSelector` in the same entry
  limits it to Pods with that label, in any namespace.
