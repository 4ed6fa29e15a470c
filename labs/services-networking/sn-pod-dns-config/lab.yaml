# yaml-language-server: $schema=../../lab.schema.json
id: sn-pod-dns-config
title: Configure DNS settings for Pods
domain: services-networking
competency: Understand and use CoreDNS
skills: [service-dns]
pages: [dns]
docs:
  - title: DNS for Services and Pods
    url: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
    search: dns for services and pods
    section: Pod's DNS Config
  - title: DNS for Services and Pods
    url: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
    search: dns for services and pods
    section: Pod's DNS Policy
difficulty: 2
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [loft, dovecote, aviary]
  far: [harbour, outpost, island]
  app: [pigeon, starling, swift]
  host: [ranger, warden, keeper]
  ndots: [2, 3, 4]
task: |
  **Context**

  In namespace `__NS__`, the Deployment `__APP__` must resolve Services in namespace `__FAR__` by short names such as
  `mailbox`. The Pod `__HOST__` uses the host network and cannot resolve any Service names.

  **Task**

  1. Add the DNS search domain `__FAR__.svc.cluster.local` to the Pods of `__APP__`, and set the resolver option `ndots`
     to `__NDOTS__`. Ensure that they can still resolve fully qualified Service names and the short names of Services
     in `__NS__`.
  2. Configure the Pod `__HOST__` to use the cluster DNS, so that it can resolve short Service names. You may recreate
     the Pod.

  Do not remove `__HOST__` from the host network, and do not change its labels or its container.
passages:
  1: dns#customize-dns-for-a-pod
  2: dns#customize-dns-for-a-pod
hints:
  - items: [1, 2]
    text: Compare `/etc/resolv.conf` in both workloads, then read `kubectl explain pod.spec.dnsConfig` and `kubectl explain pod.spec.dnsPolicy`.
  - items: [1]
    text: '`dnsConfig` is merged with the settings from `dnsPolicy`, so the Deployment can keep its policy. Option values are strings and must be quoted.'
  - items: [2]
    text: 'A Pod on the host network needs `dnsPolicy: ClusterFirstWithHostNet`. The field is immutable, so recreate the Pod with `kubectl replace --force`.'
prepare:
  - kubectl apply -f birds.yaml
checks:
  - id: settings
    kind: object
    title: The Pod template of __APP__ has the DNS settings
    why: Only settings in the Pod template apply to new Pods, while edits to resolv.conf are lost with the Pod.
    weight: 25
    items: [1]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.template.spec.?dnsConfig.?searches.orValue([]).exists(s, s in ["__FAR__.svc.cluster.local", "__FAR__.svc.cluster.local."])
        expect: the search domain __FAR__.svc.cluster.local
        main: true
        found: object.spec.template.spec.?dnsConfig.?searches.orValue([])
      - that: object.spec.template.spec.?dnsConfig.?options.orValue([]).exists(o, o.name == "ndots" && o.?value.orValue("") == "__NDOTS__")
        expect: the option ndots:__NDOTS__
        main: true
        found: 'object.spec.template.spec.?dnsConfig.?options.orValue([]).map(o, o.name + (has(o.value) ? ":" + o.value : ""))'
  - id: short
    kind: dns
    title: The __APP__ Pods resolve Services in both namespaces
    why: Replacing the default search domains instead of adding to them breaks short names in the Pod's own namespace.
    weight: 35
    items: [1]
    with:
      mailbox: {resource: services, namespace: __FAR__, name: mailbox}
      roost: {resource: services, namespace: __NS__, name: roost}
      kubernetes: {resource: services, namespace: default, name: kubernetes}
    lookups:
      - {from: {namespace: __NS__, selector: app=__APP__}, name: mailbox, addresses: '[mailbox.spec.clusterIP]'}
      - {from: {namespace: __NS__, selector: app=__APP__}, name: roost, addresses: '[roost.spec.clusterIP]'}
      - {from: {namespace: __NS__, selector: app=__APP__}, name: kubernetes.default.svc.cluster.local, addresses: '[kubernetes.spec.clusterIP]'}
    within: 90
  - id: host
    kind: dns
    title: Pod __HOST__ resolves Service names
    why: By default, a Pod on the host network uses the resolver of the node, which has no records for Services.
    weight: 20
    items: [2]
    with:
      roost: {resource: services, namespace: __NS__, name: roost}
    lookups:
      - {from: {namespace: __NS__, pod: __HOST__}, name: roost, addresses: '[roost.spec.clusterIP]'}
      - {from: {namespace: __NS__, pod: __HOST__}, name: mailbox.__FAR__}
    within: 60
  - id: host-network
    kind: object
    title: Pod __HOST__ uses the cluster DNS
    why: A node agent needs the host network to access the interfaces and ports of its node.
    weight: 15
    items: [2]
    resource: pods
    namespace: __NS__
    name: __HOST__
    conditions:
      - that: >-
          object.spec.dnsPolicy in ["ClusterFirstWithHostNet", "None"] || object.spec.dnsPolicy == "ClusterFirst" &&
          !object.spec.?hostNetwork.orValue(false)
        expect: a DNS policy that uses the cluster DNS on the host network
        found: '"dnsPolicy " + object.spec.dnsPolicy'
  - id: host-kept
    kind: unchanged
    title: Pod __HOST__ keeps its network, labels and container
    why: A recreated Pod has only the settings in its new manifest.
    weight: 5
    objects:
      - resource: pods
        namespace: __NS__
        name: __HOST__
        allowRecreate: true
        fields: [metadata.labels, spec.hostNetwork, spec.containers]
        # The mount of the ServiceAccount token has a random name.
        ignore: [spec.containers.*.volumeMounts]
explanation: |
  The kubelet writes `/etc/resolv.conf` from `dnsPolicy` and `dnsConfig`, so manual edits are lost when the Pod is
  replaced. With `dnsPolicy: None`, all settings come from `dnsConfig`, which must then list a nameserver and every
  search domain. A name with fewer than `ndots` dots is tried with the search domains first.
