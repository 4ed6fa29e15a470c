# yaml-language-server: $schema=../../lab.schema.json
id: sn-multiport-affinity
title: Multi-port Service with session affinity
domain: services-networking
competency: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
skills: [services]
docs:
  - title: Service
    url: https://kubernetes.io/docs/concepts/services-networking/service/
    search: service
    section: Multi-port Services
  - {title: Virtual IPs and Service Proxies, url: https://kubernetes.io/docs/reference/networking/virtual-ips/}
difficulty: 2
minutes: 6
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [newsroom, printworks, kiosk]
  app: [gazette, courier, herald]
  page: [8080, 8000, 8200]
  figures: [9100, 9200, 9300]
  minutes: [15, 20, 45]
task: |
  **Context**

  The Pods of the Deployment `__APP__` in namespace `__NS__` serve web pages on port `__PAGE__` and metrics on port
  `__FIGURES__`.

  **Task**

  Expose the Deployment inside the cluster only, with a single Service named `__APP__`:

  1. Forward port `80`, named `page`, to the web port of the Pods.
  2. Forward port `9100`, named `figures`, to their metrics port.
  3. Send connections from the same client IP address to the same Pod, with a timeout of __MINUTES__ minutes.
hints:
  - '`kubectl explain service.spec` lists two fields that start with `sessionAffinity`.'
  - In a Service with several ports, each port needs a `name` and a `targetPort`.
  - 'Set `sessionAffinity: ClientIP` and `sessionAffinityConfig.clientIP.timeoutSeconds`. Convert the minutes to seconds.'
prepare:
  - kubectl apply -f app.yaml
checks:
  - id: answers
    kind: probe
    title: Both ports reach the correct container
    why: A Service with a wrong targetPort still has endpoints, so the mistake only shows when a client connects.
    weight: 50
    items: [1, 2]
    tries:
      - from: {namespace: default}
        to: {host: __APP__.__NS__, port: 80, status: 200, body: page of __APP__}
      - from: {namespace: default}
        to: {host: __APP__.__NS__, port: 9100, status: 200, body: figures of __APP__}
    onRealCluster:
      title: The Service forwards each port to the right port of the Pods
      resource: endpointslices.discovery.k8s.io
      namespace: __NS__
      selector: kubernetes.io/service-name=__APP__
      within: 90
      conditions:
        - that: endpoints(objects).exists(e, e.ready)
          expect: a ready endpoint
          found: '"no ready endpoints"'
        - that: objects.all(s, s.?ports.orValue([]).all(p, p.?name.orValue("") + " " + string(p.port) in ["page __PAGE__", "figures __FIGURES__"]))
          expect: page forwarded to port __PAGE__, and figures to port __FIGURES__
          found: objects.map(s, s.?ports.orValue([]).map(p, p.?name.orValue("unnamed") + " forwarded to " + string(p.port))).flatten()
  - id: ports
    kind: object
    title: There is one internal Service, with two named ports
    why: Ingresses and monitoring tools refer to ports by name, and metrics should not be exposed outside the cluster.
    weight: 20
    items: [1, 2]
    resource: services
    namespace: __NS__
    name: __APP__
    with:
      services: {resource: services, namespace: __NS__}
    conditions:
      - that: object.spec.type == "ClusterIP"
        expect: type ClusterIP
        main: true
      - that: object.spec.?externalIPs.orValue([]) == []
        expect: no external IP addresses
        main: true
        found: object.spec.externalIPs
      - that: services.filter(s, s.spec.?selector.?paper.orValue("") == "__APP__").all(s, s.metadata.name == "__APP__")
        expect: no other Service for the Deployment
        main: true
        found: services.filter(s, s.spec.?selector.?paper.orValue("") == "__APP__" && s.metadata.name != "__APP__").map(s, "Service " + s.metadata.name)
      - that: object.spec.ports.map(p, p.?name.orValue("unnamed") + " " + string(p.port)).sort() == ["figures 9100", "page 80"]
        expect: the ports page (80) and figures (9100)
        main: true
        found: object.spec.ports.map(p, p.?name.orValue("unnamed") + " (" + string(p.port) + ")")
  - id: sticky
    kind: object
    title: Clients stay on the same Pod for __MINUTES__ minutes
    why: Session data in the memory of one Pod is unavailable when the next connection goes to a different Pod.
    weight: 30
    items: [3]
    resource: services
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.sessionAffinity == "ClientIP"
        expect: session affinity by client IP address
        main: true
        found: '"sessionAffinity: " + object.spec.sessionAffinity'
      - that: object.spec.sessionAffinityConfig.clientIP.timeoutSeconds == __MINUTES__ * 60
        expect: a timeout of __MINUTES__ minutes
        main: true
        found: 'has(object.spec.sessionAffinityConfig) ? string(object.spec.sessionAffinityConfig.clientIP.timeoutSeconds) + " seconds" : "no timeout"'
explanation: |
  With `sessionAffinity: ClientIP`, kube-proxy sends connections from one IP address to the same Pod, by default for
  three hours. A Service with several ports must name all of them, because they are matched to the ports in its
  EndpointSlices by name.
