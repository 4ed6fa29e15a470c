# yaml-language-server: $schema=../../lab.schema.json
id: sn-headless-statefulset
title: Give StatefulSet Pods stable DNS names
domain: services-networking
competency: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
skills: [endpoints, service-dns, daemonsets-statefulsets]
pages: [statefulsets, services]
docs:
  - title: StatefulSets
    url: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/
    search: statefulset
    section: Components
  - {title: DNS for Services and Pods, url: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/}
  - {title: Service, url: https://kubernetes.io/docs/concepts/services-networking/service/}
difficulty: 2
minutes: 7
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [opera, cantata, concert]
  set: [chorus, strings, brass]
  part: [singer, player, soloist]
task: |
  **Context**

  The three Pods of the StatefulSet `__SET__` in namespace `__NS__` have no DNS records because the StatefulSet's
  governing Service does not exist. You can run `nslookup` in the Pod `usher` in the same namespace.

  **Task**

  1. Create the governing Service with port `8080`, so that each Pod has a DNS name such as
     `__SET__-0.__SET__.__NS__.svc.cluster.local`. The name of the Service must resolve to these three Pods and no
     others.
  2. Look up the DNS name of each Pod and write the IP addresses to `~/members.txt`, one per line, in ordinal order (0,
     1, 2).
passages:
  1: services#headless-services
  2: statefulsets#overview
hints:
  - items: [1]
    text: Check `spec.serviceName` of the StatefulSet. Its Pods get DNS records from a headless Service with that name.
  - items: [1]
    text: '`kubectl create service clusterip` accepts `--clusterip=None`. Compare the generated selector with the Pod labels, and note that `usher` shares one of them.'
  - items: [2]
    text: Run `kubectl exec -n __NS__ usher -- nslookup __SET__-0.__SET__.__NS__.svc.cluster.local` for each Pod.
prepare:
  - kubectl apply -f stage.yaml
checks:
  - id: service
    kind: object
    title: The governing Service exists
    why: Without a governing Service, the cluster DNS has no records for the individual Pods of a StatefulSet.
    weight: 25
    items: [1]
    skills: [endpoints, daemonsets-statefulsets]
    resource: services
    namespace: __NS__
    name: __SET__
    conditions:
      - that: object.spec.clusterIP == "None"
        expect: a headless Service
        found: 'has(object.spec.clusterIP) ? "a Service with the cluster IP " + object.spec.clusterIP : "a Service of type " + object.spec.type'
      - that: object.spec.ports.exists(p, p.port == 8080)
        expect: port 8080
        found: object.spec.?ports.orValue([]).map(p, p.port)
      - that: size(object.spec.?selector.orValue({})) > 0
        expect: a selector for the Pods of the StatefulSet
        found: '"no selector"'
  - id: members
    kind: dns
    title: Each Pod has its own DNS name
    why: The members of a replicated application must be able to address a specific peer, even after it is recreated.
    weight: 25
    items: [1]
    skills: [service-dns]
    with:
      zero: {resource: pods, namespace: __NS__, name: __SET__-0}
      one: {resource: pods, namespace: __NS__, name: __SET__-1}
      two: {resource: pods, namespace: __NS__, name: __SET__-2}
    lookups:
      - {from: {namespace: __NS__, pod: usher}, name: __SET__-0.__SET__, addresses: '[zero.status.podIP]'}
      - {from: {namespace: default}, name: __SET__-1.__SET__.__NS__, addresses: '[one.status.podIP]'}
      - {from: {namespace: default}, name: __SET__-2.__SET__.__NS__.svc.cluster.local, addresses: '[two.status.podIP]'}
  - id: all
    kind: dns
    title: The Service name resolves to exactly the three Pods
    why: Clients discover the members through this name, so an unrelated Pod in the response gets requests that it cannot serve.
    weight: 15
    items: [1]
    skills: [endpoints]
    with:
      pods: {resource: pods, namespace: __NS__, selector: part=__PART__}
    lookups:
      - {from: {namespace: default}, name: __SET__.__NS__, addresses: 'pods.map(p, p.status.podIP)'}
    onRealCluster:
      title: The Service selects only the Pods of the StatefulSet
      resource: endpointslices.discovery.k8s.io
      namespace: __NS__
      selector: kubernetes.io/service-name=__SET__
      within: 30
      conditions:
        - that: endpoints(objects).map(e, e.pod).sort() == ["__SET__-0", "__SET__-1", "__SET__-2"]
          expect: the endpoints __SET__-0, __SET__-1 and __SET__-2
  - id: file
    kind: file
    title: members.txt lists the IP addresses in ordinal order
    why: Ordinals often determine roles, such as the primary of a database, so each address must match its Pod.
    weight: 35
    items: [2]
    after: [1]
    skills: [service-dns]
    path: members.txt
    as: lines
    with:
      zero: {resource: pods, namespace: __NS__, name: __SET__-0}
      one: {resource: pods, namespace: __NS__, name: __SET__-1}
      two: {resource: pods, namespace: __NS__, name: __SET__-2}
    conditions:
      - that: value == [zero.status.podIP, one.status.podIP, two.status.podIP]
        expect: the IP addresses of __SET__-0, __SET__-1 and __SET__-2, one per line
        found: value
exemptions:
  - {proof: verification, scripts: [sorted.sh], reason: The file differs only in the order of its addresses.}
explanation: |
  A StatefulSet gives each Pod a hostname and, through `serviceName`, a subdomain, but does not create the Service. A
  headless Service with that name adds one DNS record for each ready Pod. The IP addresses change when Pods are
  recreated, but the DNS names do not.
