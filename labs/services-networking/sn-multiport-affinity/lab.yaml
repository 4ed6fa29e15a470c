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

  Expose the Deployment with a Service named `__APP__`:

  1. Forward port `80`, named `page`, to the web port of the Pods.
  2. Forward port `9100`, named `figures`, to their metrics port.
  3. Send connections from the same client IP address to the same Pod, with a timeout of __MINUTES__ minutes.

  Do not expose the Deployment outside the cluster, on additional ports, or with a second Service.
passages:
  1: services#overview
  2: services#overview
  3: services#send-each-client-to-the-same-pod
hints:
  - items: [3]
    text: '`kubectl explain service.spec` lists two fields that start with `sessionAffinity`.'
  - items: [1, 2]
    text: In a Service with several ports, each port needs a `name` and a `targetPort`.
  - items: [3]
    text: 'Set `sessionAffinity: ClientIP` and `sessionAffinityConfig.clientIP.timeoutSeconds`. Convert the minutes to seconds.'
prepare:
  - kubectl apply -f app.yaml
checks:
  - id: answers
    kind: probe
    title: Port 80 reaches the web pages
    why: A Service with a wrong targetPort still has endpoints, so the mistake only shows when a client connects.
    weight: 25
    items: [1]
    tries:
      - from: {namespace: default}
        to: {host: __APP__.__NS__, port: 80, status: 200, body: page of __APP__}
    onRealCluster:
      title: The Service forwards page to the web port of the Pods
      resource: endpointslices.discovery.k8s.io
      namespace: __NS__
      selector: kubernetes.io/service-name=__APP__
      within: 90
      conditions:
        - that: endpoints(objects).exists(e, e.ready)
          expect: a ready endpoint
          found: '"no ready endpoints"'
        - that: objects.exists(s, s.?ports.orValue([]).exists(p, p.?name.orValue("") == "page" && p.port == __PAGE__))
          expect: page forwarded to port __PAGE__
          found: objects.map(s, s.?ports.orValue([]).map(p, p.?name.orValue("unnamed") + " forwarded to " + string(p.port))).flatten()
  - id: metrics
    kind: probe
    title: Port 9100 reaches the metrics
    why: A Service with a wrong targetPort still has endpoints, so the mistake only shows when a client connects.
    weight: 25
    items: [2]
    onRealCluster:
      title: The Service forwards figures to the metrics port of the Pods
      resource: endpointslices.discovery.k8s.io
      namespace: __NS__
      selector: kubernetes.io/service-name=__APP__
      within: 90
      conditions:
        - that: objects.exists(s, s.?ports.orValue([]).exists(p, p.?name.orValue("") == "figures" && p.port == __FIGURES__))
          expect: figures forwarded to port __FIGURES__
          found: objects.map(s, s.?ports.orValue([]).map(p, p.?name.orValue("unnamed") + " forwarded to " + string(p.port))).flatten()
    tries:
      - from: {namespace: default}
        to: {host: __APP__.__NS__, port: 9100, status: 200, body: figures of __APP__}
  - id: ports
    kind: object
    title: Port 80 is named page
    why: Ingresses and monitoring tools refer to ports by name.
    weight: 5
    items: [1]
    resource: services
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.ports.exists(p, p.port == 80 && p.?name.orValue("") == "page")
        expect: the port page (80)
        found: object.spec.ports.map(p, p.?name.orValue("unnamed") + " (" + string(p.port) + ")")
  - id: metrics-port
    kind: object
    title: Port 9100 is named figures
    why: Ingresses and monitoring tools refer to ports by name.
    weight: 5
    items: [2]
    resource: services
    namespace: __NS__
    name: __APP__
    conditions:
      - that: object.spec.ports.exists(p, p.port == 9100 && p.?name.orValue("") == "figures")
        expect: the port figures (9100)
        found: object.spec.ports.map(p, p.?name.orValue("unnamed") + " (" + string(p.port) + ")")
  - id: internal
    kind: object
    title: Nothing else is exposed
    why: Metrics should not be exposed outside the cluster.
    weight: 10
    kept: true
    resource: services
    namespace: __NS__
    name: __APP__
    with:
      services: {resource: services, namespace: __NS__}
    ifExists: true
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
      - that: size(object.spec.ports) <= 2
        expect: at most two ports
        found: object.spec.ports.map(p, p.port)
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
