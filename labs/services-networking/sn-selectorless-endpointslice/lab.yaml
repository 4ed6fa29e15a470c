# yaml-language-server: $schema=../../lab.schema.json
id: sn-selectorless-endpointslice
title: Create a Service for external endpoints
domain: services-networking
competency: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
skills: [endpoints, services]
docs:
  - title: Service
    url: https://kubernetes.io/docs/concepts/services-networking/service/
    search: service
    section: Services without selectors
  - {title: EndpointSlices, url: https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/}
difficulty: 3
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [bridge, causeway, viaduct]
  name: [outer-stock, partner-stock, remote-stock]
  port: [8443, 9443, 7443]
  a: [203.0.113.20, 198.51.100.20, 192.0.2.20]
  b: [203.0.113.21, 198.51.100.31, 192.0.2.41]
task: |
  **Context**

  A supplier runs an API on two hosts outside the cluster, `__A__` and `__B__`. Both listen on TCP port `443`.
  Applications in the cluster must reach the API through a single Service name.

  **Task**

  1. Create a Service named `__NAME__` in namespace `__NS__` with a cluster IP and the single port `__PORT__`.
  2. Ensure that connections to the Service are balanced across port `443` of both hosts.

  Do not use an ExternalName Service or proxy Pods.
passages:
  1: services#services-without-selectors
  2: services#services-without-selectors
hints:
  - items: [1, 2]
    text: The control plane creates endpoints from the selector of a Service. For a Service without a selector, you create them yourself.
  - items: [2]
    text: '`kubectl get endpointslice -n default kubernetes -o yaml` shows an EndpointSlice that does not point to Pods. Note the label that links it to its Service.'
  - items: [2]
    text: 'Use `addressType: IPv4` and one endpoint per host. The port must have the same name as the Service port, or both must be unnamed.'
prepare:
  - kubectl create namespace __NS__
checks:
  - id: service
    kind: object
    title: The Service has a cluster IP and the required port
    why: Clients connect to the cluster IP and the port of the Service.
    weight: 25
    items: [1]
    skills: [services]
    resource: services
    namespace: __NS__
    name: __NAME__
    conditions:
      - that: object.spec.type == "ClusterIP" && object.spec.clusterIP != "None"
        expect: a ClusterIP Service with a cluster IP
        found: 'object.spec.?clusterIP.orValue("") == "None" ? "a headless Service" : "type " + object.spec.type'
      - that: object.spec.ports.map(p, p.port) == [__PORT__]
        expect: a single port, __PORT__
        found: object.spec.?ports.orValue([]).map(p, p.port)
  - id: selectorless
    kind: object
    title: The Service does not select Pods
    why: With a selector, the control plane manages the endpoints and sends traffic to any Pod that matches it.
    weight: 5
    items: [2]
    after: [1]
    waitsWhile: object.spec.type == "ExternalName"
    skills: [services]
    resource: services
    namespace: __NS__
    name: __NAME__
    conditions:
      - that: size(object.spec.?selector.orValue({})) == 0
        expect: no selector
        found: object.spec.selector
  - id: endpoints
    kind: object
    title: Both external hosts are endpoints of the Service
    why: kube-proxy ignores endpoints whose label, port name or protocol does not match the Service, and reports no error.
    weight: 35
    items: [2]
    after: [1]
    waitsWhile: service == null
    skills: [endpoints]
    resource: endpointslices.discovery.k8s.io
    namespace: __NS__
    selector: kubernetes.io/service-name=__NAME__
    with:
      service: {resource: services, namespace: __NS__, name: __NAME__}
    conditions:
      # kube-proxy only uses the first address of each endpoint.
      - that: endpoints(objects).map(e, e.address).distinct().sort() == ["__A__", "__B__"].sort()
        expect: two separate endpoints, __A__ and __B__
        main: true
        found: 'objects.map(s, endpoints(s).map(e, e.addresses.join(" and ") + (size(e.addresses) > 1 ? " in one endpoint" : ""))).flatten()'
      - that: objects.all(s, endpoints(s).all(e, e.ready))
        expect: all endpoints ready
        found: objects.map(s, endpoints(s).filter(e, !e.ready).map(e, e.addresses[0] + " is not ready")).flatten()
      - that: >-
          size(objects) > 0 && objects.filter(s, size(endpoints(s)) > 0).all(s, s.?ports.orValue([]).map(p,
          string(p.port) + "/" + p.?protocol.orValue("TCP")) == ["443/TCP"])
        expect: endpoint port 443/TCP
        main: true
        found: objects.map(s, s.?ports.orValue([]).map(p, string(p.port) + "/" + p.?protocol.orValue("TCP"))).flatten()
      - that: >-
          service != null && objects.filter(s, size(endpoints(s)) > 0).all(s, s.ports.all(p,
          p.?name.orValue("") == service.spec.ports[0].?name.orValue("")))
        expect: the same port name in the Service and its endpoints
        main: true
        found: 'service == null ? "no Service named __NAME__" : service.spec.?ports[?0].?name.orValue("an unnamed port") + " in the Service, " + objects.map(s, s.?ports.orValue([]).map(p, p.?name.orValue("") == "" ? "an unnamed port" : p.name)).flatten().join(", ") + " in the endpoints"'
  - id: answers
    kind: probe
    title: The API is reachable through the Service name
    why: With a Service name, the external addresses can change without any change to the applications.
    weight: 30
    items: [2]
    after: [1]
    skills: [endpoints]
    tries:
      - from: {namespace: __NS__}
        to: {host: __NAME__, port: __PORT__}
      - from: {namespace: default}
        to: {host: __NAME__.__NS__, port: __PORT__}
  - id: direct
    kind: object
    title: The Service uses no alias or proxy
    why: An ExternalName Service cannot balance connections, and a proxy is another component that can fail.
    weight: 5
    kept: true
    resource: services
    namespace: __NS__
    name: __NAME__
    with:
      slices: {resource: endpointslices.discovery.k8s.io, namespace: __NS__, selector: kubernetes.io/service-name=__NAME__}
    ifExists: true
    conditions:
      - that: object.spec.type != "ExternalName"
        expect: a type other than ExternalName
      - that: endpoints(slices).map(e, e.pod).filter(name, name != "") == []
        expect: no Pods as endpoints
explanation: |
  kube-proxy uses only the first address of an endpoint, so each host needs its own entry. It silently ignores a port
  whose name differs from the Service's. An ExternalName Service is only a DNS alias: it requires a hostname and
  cannot map ports.
