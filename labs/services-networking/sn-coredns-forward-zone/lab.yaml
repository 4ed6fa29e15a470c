# yaml-language-server: $schema=../../lab.schema.json
id: sn-coredns-forward-zone
title: Forward a DNS zone with CoreDNS
domain: services-networking
competency: Understand and use CoreDNS
skills: [coredns]
pages: [coredns]
docs:
  - {title: DNS for Services and Pods, url: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/}
  - title: Customizing DNS Service
    url: https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/
    search: customizing dns service
    section: Configuration of Stub-domain and upstream nameserver using CoreDNS
difficulty: 2
minutes: 6
kubernetes: current
namespace: kube-system
values:
  zone: [depot.internal, yard.internal, stores.internal]
task: |
  **Context**

  A DNS server at `10.96.8.53` is authoritative for the zone `__ZONE__`, which contains names such as `ramp.__ZONE__`.
  Pods cannot resolve these names.

  **Task**

  1. Before you make any changes, back up the CoreDNS ConfigMap as YAML to `~/coredns-before.yaml`.
  2. Configure CoreDNS to forward queries for `__ZONE__` to `10.96.8.53`, so that all Pods can resolve names in this
     zone.

  Do not change how other names are resolved.
passages:
  1: coredns#overview
  2: coredns#overview
hints:
  - items: [1, 2]
    text: CoreDNS reads its Corefile from the ConfigMap `coredns` in namespace `kube-system`.
  - items: [2]
    text: A Corefile can have several server blocks, and the most specific zone handles a query. The `forward` plugin sends queries to another DNS server.
  - items: [2]
    text: Add the block `__ZONE__:53 { ... }` next to `.:53 { ... }`, not inside it, with `forward . 10.96.8.53` on a separate line. Then restart the `coredns` Deployment.
prepare:
  - kubectl apply -f names.yaml
checks:
  - id: zone
    kind: dns
    title: Pods can resolve names in __ZONE__
    why: Pods send all queries to the cluster DNS, so it must know which server is authoritative for a private zone.
    weight: 20
    items: [2]
    within: 90
    lookups:
      - {from: {namespace: default, labels: {role: asker}}, name: ramp.__ZONE__, addresses: '["172.30.40.11"]'}
      - {from: {namespace: default, labels: {role: asker}}, name: scale.__ZONE__, addresses: '["172.30.40.12"]'}
  - id: forwarded
    kind: object
    title: CoreDNS forwards queries to 10.96.8.53
    why: Static copies of DNS records become stale as soon as the zone changes on its authoritative server.
    weight: 35
    items: [2]
    resource: configmaps
    namespace: kube-system
    name: coredns
    conditions:
      - that: object.data.Corefile.split("\n").exists(line, line.matches("^[^#]*forward[ \t][^#]*10[.]96[.]8[.]53"))
        expect: a forward directive for 10.96.8.53 in the Corefile
        found: object.data.Corefile.findAll("forward [^{\n]*").map(line, line.trim())
  - id: upstream-kept
    kind: object
    title: Other names are resolved as before
    why: Every Pod in the cluster depends on the upstream servers for external names.
    weight: 5
    kept: true
    resource: configmaps
    namespace: kube-system
    name: coredns
    conditions:
      - that: object.data.Corefile.split("\n").exists(line, line.matches("^[ \t]*forward[ \t]+(dns://)?[.](:53)?[ \t]+/etc/resolv[.]conf\\s*([{#]|$)"))
        expect: the original upstream servers (/etc/resolv.conf) for all other names
        found: object.data.Corefile.findAll("forward [^{\n]*").map(line, line.trim())
      - that: >-
          !object.data.Corefile.split("\n").exists(line, line.matches("^[^#]*10[.]96[.]8[.]53")) ||
          object.data.Corefile.split("\n").exists(line, line.lowerAscii().matches("^([^#]*[ \t/\x22])?__ZONE__"))
        expect: forwarding for the zone __ZONE__ only
        found: object.data.Corefile.split("\n").filter(line, line.matches("^\\S.*[{]|forward")).map(line, line.replace("{", "").trim())
  - id: others
    kind: dns
    title: Cluster and external names still resolve
    why: Forwarding every query to a server that only knows one zone breaks external name resolution for all Pods.
    weight: 20
    within: 90
    kept: true
    with:
      kubernetes: {resource: services, namespace: default, name: kubernetes}
    lookups:
      - {from: {namespace: default, labels: {role: asker}}, name: kubernetes.default, addresses: '[kubernetes.spec.clusterIP]'}
      - {from: {namespace: default, labels: {role: asker}}, name: example.com}
  - id: copy
    kind: file
    title: coredns-before.yaml contains the original ConfigMap
    why: A broken Corefile affects the whole cluster, and a backup lets you roll back quickly.
    weight: 20
    items: [1]
    path: coredns-before.yaml
    as: yaml
    conditions:
      - that: value.kind == "ConfigMap" && value.metadata.name == "coredns"
        expect: the manifest of ConfigMap coredns
        main: true
        found: 'type(value) == map && has(value.kind) ? value.kind + " " + value.?metadata.?name.orValue("without a name") : "text that is not a Kubernetes manifest"'
      - that: value.data.Corefile.contains("forward . /etc/resolv.conf") && !value.data.Corefile.contains("__ZONE__") && !value.data.Corefile.contains("10.96.8.53")
        expect: the original Corefile
        main: true
        found: 'type(value) == map && value.?data.?Corefile.hasValue() ? "a modified Corefile" : "no data.Corefile field"'
explanation: |
  Each server block in a Corefile handles specific zones, and the longest matching zone wins. A block for one zone
  therefore leaves all other names unaffected. CoreDNS treats a nested block as an unknown plugin, so running Pods
  keep their old configuration and new Pods crash.
