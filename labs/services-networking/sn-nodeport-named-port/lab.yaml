# yaml-language-server: $schema=../../lab.schema.json
id: sn-nodeport-named-port
title: Expose a named port with a NodePort Service
domain: services-networking
competency: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
skills: [external-services, services]
docs:
  - title: Service
    url: https://kubernetes.io/docs/concepts/services-networking/service/
    search: service
    section: Port definitions
  - title: Service
    url: https://kubernetes.io/docs/concepts/services-networking/service/
    search: service
    section: Choosing your own port
difficulty: 1
minutes: 5
kubernetes: current
namespace: __NS__
values:
  ns: [arcade, bazaar, gallery-row]
  app: [tailor, cobbler, hatter]
  name: [web, shop, counter]
  port: [8080, 8085, 8800]
  node: [30180, 31080, 32180]
task: |
  **Context**

  The container of the Deployment `__APP__` in namespace `__NS__` listens on TCP port `__PORT__`, but the Pod template
  does not declare any ports.

  **Task**

  1. Add a port named `__NAME__` with the container port `__PORT__` to the existing container.
  2. Expose the Deployment with a NodePort Service named `__APP__-svc`. Use port `80` and node port `__NODE__`, and
     refer to the target port by its name.

  Do not make any other changes to the Deployment.
passages:
  1: services#overview
  2: services#nodeport-services
hints:
  - items: [1]
    text: '`kubectl explain deployment.spec.template.spec.containers.ports` lists the fields of a container port.'
  - items: [2]
    text: '`kubectl expose` accepts `--type` and a port name in `--target-port`. Set `nodePort` afterward with `kubectl edit`.'
  - items: [2]
    text: '`kubectl create service nodeport` accepts `--node-port`, but you must then change the generated selector to match the Pod labels.'
prepare:
  - kubectl apply -f app.yaml
checks:
  - id: port
    kind: object
    title: The container declares the named port
    why: With a named port, the port number can change in the Pod template without any change to the Service.
    weight: 20
    items: [1]
    skills: [services]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: containerPorts(mainContainer(object, "__APP__")).exists(p, p.containerPort == __PORT__ && p.?name.orValue("") == "__NAME__")
        expect: container port __PORT__ named __NAME__
        found: 'containerPorts(mainContainer(object, "__APP__")).map(p, string(p.containerPort) + (has(p.name) ? " named " + p.name : " without a name"))'
  - id: service
    kind: object
    title: The Service has the required type and ports
    why: External load balancers and firewall rules refer to a fixed node port, so a randomly assigned one gets no traffic.
    weight: 35
    items: [2]
    skills: [external-services]
    resource: services
    namespace: __NS__
    name: __APP__-svc
    conditions:
      - that: object.spec.type == "NodePort"
        expect: type NodePort
      - that: object.spec.ports.map(p, p.port) == [80]
        expect: a single port, 80
      - that: object.spec.ports[0].targetPort == "__NAME__"
        expect: target port __NAME__
      - that: object.spec.ports[0].nodePort == __NODE__
        expect: node port __NODE__
        main: true
        found: 'object.spec.ports[0].?nodePort.hasValue() ? string(object.spec.ports[0].nodePort) : "no node port"'
  - id: answers
    kind: probe
    title: The application responds on every node
    why: A node port only forwards traffic if the Service selects ready Pods that declare the target port.
    weight: 35
    items: [2]
    after: [1]
    skills: [external-services, services]
    tries:
      - from: {namespace: default}
        to: {nodes: true, port: __NODE__, status: 200, body: welcome at __APP__}
    within: 90
  - id: kept
    kind: unchanged
    title: The rest of the Deployment is unchanged
    why: Unrelated changes to replicas, labels or the container can reduce capacity or break the application.
    weight: 5
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: __APP__, allowRecreate: true, ignore: [spec.template.spec.containers.*.ports]}
  - id: other-ports
    kind: object
    title: The container has no other port settings
    why: A hostPort binds the port on the node itself, so only one Pod of the Deployment fits on each node.
    weight: 5
    kept: true
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    conditions:
      - that: allContainers(object).all(c, size(containerPorts(c)) <= 1 && containerPorts(c).all(p, !has(p.hostPort) && !has(p.hostIP)))
        expect: at most one container port, without hostPort or hostIP
        found: allContainers(object).map(c, containerPorts(c)).flatten()
explanation: |
  Declaring a container port does not open it, but gives the number a name that `targetPort` can refer to. A node port
  is open on every node, including nodes without a Pod of the Service, because kube-proxy forwards the connection.
