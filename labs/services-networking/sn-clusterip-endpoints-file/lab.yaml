# yaml-language-server: $schema=../../lab.schema.json
id: sn-clusterip-endpoints-file
title: Create a ClusterIP Service and list endpoints
domain: services-networking
competency: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
skills: [services, endpoints]
pages: [services, output]
docs:
  - {title: Service, url: https://kubernetes.io/docs/concepts/services-networking/service/}
  - {title: EndpointSlices, url: https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/}
  - {title: JSONPath Support, url: https://kubernetes.io/docs/reference/kubectl/jsonpath/}
difficulty: 1
minutes: 4
kubernetes: current
anywhere: true
namespace: gallery
values:
  app: [mosaic, fresco, relief]
  port: [9000, 8500, 7100]
  target: [3000, 4100, 5600]
task: |
  **Context**

  The Pods labeled `app=__APP__` in namespace `gallery` listen on port `__TARGET__`. Not all of them are ready.

  **Task**

  1. Create a ClusterIP Service named `__APP__` in namespace `gallery` that selects all of these Pods and forwards port
     `__PORT__` to port `__TARGET__`.
  2. Write the IP addresses of the Service's ready endpoints to `~/endpoints.txt`, one per line, without ports.

  Do not scale the Deployments or change the readiness of their Pods.
passages:
  1: services#overview
  2: services#inspect-and-test-a-service
hints:
  - items: [1]
    text: You can create the Service with `kubectl create service clusterip` or `kubectl expose`. Check which selector each one generates.
  - items: [2]
    text: The endpoints of a Service are listed in the EndpointSlices labeled `kubernetes.io/service-name=__APP__`. Inspect one with `-o yaml`.
  - items: [2]
    text: 'Filter with JSONPath: `{range .items[*].endpoints[?(@.conditions.ready==true)]}...{end}`.'
prepare:
  - kubectl apply -f pods.yaml
checks:
  - id: service
    kind: object
    title: Service __APP__ forwards port __PORT__ to port __TARGET__
    why: Clients connect to the Service port, and connections are refused unless targetPort is the port that the Pods listen on.
    weight: 25
    items: [1]
    skills: [services]
    resource: services
    namespace: gallery
    name: __APP__
    conditions:
      - that: object.spec.type == "ClusterIP"
        expect: type ClusterIP
      - that: object.spec.ports.map(p, p.port) == [__PORT__]
        expect: a single port, __PORT__
        main: true
      - that: object.spec.ports.map(p, p.targetPort) == [__TARGET__]
        expect: target port __TARGET__
        main: true
  - id: answers
    kind: probe
    title: The Service responds on its cluster IP
    why: Pod IP addresses change with every rollout, so clients need a stable address that is backed by ready endpoints.
    weight: 20
    items: [1]
    skills: [services]
    tries:
      - from: {namespace: default}
        to: {host: __APP__.gallery, port: __PORT__, status: 200, body: tiles of __APP__}
    onRealCluster:
      title: The Service has a cluster IP
      resource: services
      namespace: gallery
      name: __APP__
      conditions:
        - that: object.spec.?clusterIP.orValue("None") != "None"
          expect: a cluster IP, at which the port is translated
          found: '"a Service without a cluster IP"'
  - id: members
    kind: object
    title: The Service selects all Pods labeled app=__APP__
    why: A Pod that the selector misses receives no traffic, even after it becomes ready.
    weight: 10
    items: [1]
    skills: [services]
    resource: endpointslices.discovery.k8s.io
    namespace: gallery
    selector: kubernetes.io/service-name=__APP__
    with:
      pods: {resource: pods, namespace: gallery, selector: app=__APP__}
    conditions:
      - that: size(objects) == 1 && endpoints(objects[0]).map(e, e.addresses[0]).sort() == pods.map(p, p.status.podIP).sort()
        expect: one endpoint for each Pod labeled app=__APP__
        found: string(size(endpoints(objects))) + " endpoints for " + string(size(pods)) + " Pods"
  - id: readiness-kept
    kind: converge
    title: The number and the readiness of the Pods are unchanged
    why: A Pod that is forced to be ready receives traffic that it may be unable to serve.
    weight: 5
    kept: true
    resource: endpointslices.discovery.k8s.io
    namespace: gallery
    selector: kubernetes.io/service-name=__APP__
    with:
      pods: {resource: pods, namespace: gallery, selector: app=__APP__}
      deployments: {resource: deployments.apps, namespace: gallery}
    within: 60
    conditions:
      - that: pods.filter(p, hasCondition(p, "Ready")).size() == 3
        expect: 3 ready Pods, as at the start
        found: pods.filter(p, hasCondition(p, "Ready")).size()
      - that: deployments.filter(d, d.metadata.name in ["__APP__", "__APP__-next"]).map(d, d.spec.replicas) == [3, 1]
        expect: Deployments with 3 replicas and 1 replica, as at the start
  - id: report
    kind: file
    title: endpoints.txt lists the ready endpoints
    why: Only ready endpoints receive traffic, so counting the others overstates the capacity of the Service.
    weight: 40
    items: [2]
    after: [1]
    skills: [endpoints]
    path: endpoints.txt
    as: lines
    with:
      pods: {resource: pods, namespace: gallery, selector: app=__APP__}
    conditions:
      - that: value.filter(l, !l.matches("^[A-Z-]+$")).sort() == pods.filter(p, hasCondition(p, "Ready")).map(p, p.status.podIP).sort()
        expect: the IP addresses of the ready endpoints, one per line
        found: value
exemptions:
  - {proof: findings, scripts: [headless.sh], reason: The check sends a request and shows its error.}
explanation: |
  The EndpointSlice controller lists every selected Pod, and sets `conditions.ready` to show whether it may receive
  traffic. Here, one Pod has a readiness gate that is never satisfied, so it is not ready even though its container
  is.
