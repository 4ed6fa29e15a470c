# yaml-language-server: $schema=../../lab.schema.json
id: sn-loadbalancer-source
title: Preserve the client IP behind a LoadBalancer
domain: services-networking
competency: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
skills: [external-services]
docs:
  - title: Create an External Load Balancer
    url: https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/
    search: external load balancer
    section: Preserving the client source IP
  - {title: Service, url: https://kubernetes.io/docs/concepts/services-networking/service/}
difficulty: 2
minutes: 6
kubernetes: current
namespace: square
values:
  port: [8080, 9090]
task: |
  **Context**

  The Pods of the Deployment `kiosk` in namespace `square` run on `node01` and listen on port `__PORT__`. The path
  `/clientip` returns the source IP address of the request. A load balancer controller is installed.

  **Task**

  1. Expose the Deployment on port `80` with a Service of type LoadBalancer named `kiosk-lb`.
  2. Configure the Service to preserve the source IP address of external clients.
  3. Write only the external IP address of the Service to `~/lb.txt`.
passages:
  1: services#overview
  2: services#keep-traffic-on-the-same-node
  3: services#inspect-and-test-a-service
hints:
  - items: [1]
    text: '`kubectl expose deployment` accepts `--name`, `--type`, `--port` and `--target-port`.'
  - items: [2]
    text: By default, any node can accept a request and forward it to another node, replacing the source IP address with the node address.
  - items: [2]
    text: '`kubectl explain service.spec.externalTrafficPolicy` shows which policy preserves the source IP address.'
prepare:
  - kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.3/config/manifests/metallb-native.yaml
  - settle
  - kubectl apply -f pool.yaml -f kiosk.yaml
checks:
  - id: service
    kind: object
    title: Service kiosk-lb has the required type and port
    why: Only a Service of type LoadBalancer gets an external IP address from the controller.
    weight: 25
    items: [1]
    resource: services
    namespace: square
    name: kiosk-lb
    conditions:
      - that: object.spec.type == "LoadBalancer"
        expect: type LoadBalancer
      - that: object.spec.ports.map(p, p.port) == [80]
        expect: a single port, 80
        found: object.spec.ports.map(p, p.port)
  - id: policy
    kind: object
    title: The Service has the required traffic policy
    why: With the default traffic policy, source NAT hides the client IP address from access logs and allowlists.
    weight: 15
    items: [2]
    after: [1]
    waitsWhile: object.spec.type == "ClusterIP"
    resource: services
    namespace: square
    name: kiosk-lb
    conditions:
      - that: object.spec.externalTrafficPolicy == "Local"
        expect: an external traffic policy that preserves the client IP address
        found: '"externalTrafficPolicy: " + object.spec.?externalTrafficPolicy.orValue("not set")'
  - id: client
    kind: probe
    title: The application sees the IP address of an external client
    why: Only a request to the external IP address shows that the traffic reaches the Pods without source NAT.
    weight: 25
    items: [2]
    after: [1]
    tries:
      - from: {host: base}
        to: {service: kiosk-lb, namespace: square, port: 80, path: /clientip, status: 200, body: '172.30.1.1:'}
  - id: answers
    kind: probe
    title: The Service reaches the application
    why: A Service with a wrong targetPort still has endpoints, so the mistake only shows when a client connects.
    weight: 15
    items: [1]
    tries:
      - from: {host: base}
        to: {service: kiosk-lb, namespace: square, port: 80, path: /clientip, status: 200}
  - id: report
    kind: file
    title: lb.txt contains the external IP address
    why: External clients and DNS records need the address of the load balancer, not the cluster IP or a node address.
    weight: 20
    items: [3]
    after: [1]
    path: lb.txt
    as: word
    with:
      service: {resource: services, namespace: square, name: kiosk-lb}
    conditions:
      - that: value == service.status.loadBalancer.ingress[0].ip
        expect: the external IP address of Service kiosk-lb
        found: value
explanation: |
  With `externalTrafficPolicy: Cluster`, a node may forward traffic to a Pod on another node. The response must return
  along the same path, so the node replaces the source IP address with its own. With `Local`, a node forwards only to
  its own Pods, and nodes without a Pod drop the traffic.
