# yaml-language-server: $schema=../../lab.schema.json
id: sn-coredns-rewrite-alias
title: Resolve Services under a second DNS domain
domain: services-networking
competency: Understand and use CoreDNS
skills: [coredns, service-dns]
pages: [coredns]
docs:
  - {title: Customizing DNS Service, url: https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/}
  - {title: DNS for Services and Pods, url: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/}
difficulty: 2
minutes: 6
kubernetes: current
namespace: kube-system
values:
  old: [oldcorp.local, formerly.lan, merged.corp]
task: |
  **Context**

  Applications that were migrated from another cluster still use its DNS domain. For example, they look up
  `web.garden.svc.__OLD__` instead of `web.garden.svc.cluster.local`. The applications cannot be changed.

  **Task**

  Configure CoreDNS to resolve every name of the form `SERVICE.NAMESPACE.svc.__OLD__` to the corresponding Service in
  this cluster, including Services that are created later.

  Do not change how `cluster.local` names and external names are resolved.
passages:
  1: coredns#overview
hints:
  - CoreDNS reads its Corefile from the ConfigMap `coredns` in namespace `kube-system`.
  - The `kubernetes` plugin can serve several zones. Alternatively, the `rewrite` plugin can change a query before other plugins see it.
  - Add `rewrite name suffix .svc.__OLD__ .svc.cluster.local answer auto` to the `.:53` block, then run `kubectl rollout restart deployment coredns -n kube-system`.
prepare:
  - kubectl apply -f garden.yaml
checks:
  - id: old
    kind: dns
    title: Service names resolve under __OLD__
    why: Applications with the old domain hard-coded cannot connect to any Service unless the cluster DNS resolves it.
    weight: 65
    items: [1]
    skills: [coredns, service-dns]
    within: 90
    with:
      web: {resource: services, namespace: garden, name: web}
      kubernetes: {resource: services, namespace: default, name: kubernetes}
      dns: {resource: services, namespace: kube-system, name: kube-dns}
    lookups:
      - {from: {namespace: garden, labels: {role: asker}}, name: web.garden.svc.__OLD__, addresses: '[web.spec.clusterIP]'}
      - {from: {namespace: garden, labels: {role: asker}}, name: kubernetes.default.svc.__OLD__, addresses: '[kubernetes.spec.clusterIP]'}
      - {from: {namespace: garden, labels: {role: asker}}, name: kube-dns.kube-system.svc.__OLD__, addresses: '[dns.spec.clusterIP]'}
  - id: new
    kind: dns
    title: Cluster and external names still resolve
    why: All other workloads depend on cluster.local names, and the search domains of every Pod use that domain.
    weight: 35
    within: 90
    kept: true
    with:
      web: {resource: services, namespace: garden, name: web}
    lookups:
      - {from: {namespace: garden, labels: {role: asker}}, name: web, addresses: '[web.spec.clusterIP]'}
      - {from: {namespace: garden, labels: {role: asker}}, name: web.garden.svc.cluster.local, addresses: '[web.spec.clusterIP]'}
      - {from: {namespace: garden, labels: {role: asker}}, name: example.com}
explanation: |
  A rewrite rule covers Services that are created later, whereas entries in the `hosts` plugin cover only those that
  exist today. The order of the plugins is compiled into CoreDNS, so the position of `rewrite` in the block does not
  matter.
