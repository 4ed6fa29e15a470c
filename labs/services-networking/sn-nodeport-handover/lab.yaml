# yaml-language-server: $schema=../../lab.schema.json
id: sn-nodeport-handover
title: Move a node port to a new Service
domain: services-networking
competency: Use ClusterIP, NodePort, LoadBalancer service types and endpoints
skills: [external-services, services]
pages: [services]
docs:
  - title: Service
    url: https://kubernetes.io/docs/concepts/services-networking/service/
    search: service
    section: Choosing your own port
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [nursery, greenhouse]
  port: [30620, 31740]
  previous: [{old: mail-order, oldns: allotment}, {old: price-list, oldns: toolshed}]
task: |
  **Context**

  Customers connect to node port `__PORT__`, which belongs to the Service of an older application. The Deployment `seeds`
  in namespace `__NS__` must take over this port.

  **Task**

  1. Find the Service that currently uses this node port, and write its `NAMESPACE/NAME` to `~/previous.txt`.
  2. Make that Service reachable only inside the cluster. Keep its cluster IP, port and selector.
  3. Create a NodePort Service named `seeds` in `__NS__` with port `80` and node port `__PORT__`. It must send traffic
     only to the Pods of the Deployment `seeds`.

  Do not modify the Deployments in `__NS__`.
passages:
  1: services#nodeport-services
  2: services#overview
  3: services#nodeport-services
hints:
  - items: [1]
    text: Node ports are unique across all namespaces. `kubectl get services -A` shows them.
  - items: [2]
    text: Changing a Service's type to `ClusterIP` releases its node ports and keeps its cluster IP.
  - items: [3]
    text: Another Deployment shares the `app` label. `kubectl expose` copies the full selector, and you can set `nodePort` afterward.
prepare:
  - kubectl create -f garden.yaml
checks:
  - id: previous
    kind: file
    title: previous.txt names the Service that had the port
    why: Node ports are allocated for the whole cluster, so the conflicting Service can be in any namespace.
    weight: 15
    items: [1]
    skills: [external-services]
    path: previous.txt
    as: word
    conditions:
      - that: value == "__OLDNS__/__OLD__"
        expect: the Service that had node port __PORT__, as NAMESPACE/NAME
        found: value
  - id: internal
    kind: object
    title: The older Service is internal
    why: With any other node port, the older application is still reachable from outside the cluster.
    weight: 15
    items: [2]
    skills: [services]
    resource: services
    namespace: __OLDNS__
    name: __OLD__
    conditions:
      - that: object.spec.type == "ClusterIP"
        expect: a Service that is reachable only inside the cluster
        main: true
      - that: 'size(object.spec.?externalIPs.orValue([])) == 0'
        expect: no external IP addresses
        main: true
        found: 'object.spec.?externalIPs.orValue([])'
  - id: service
    kind: object
    title: The Service seeds has the required type and ports
    why: Without an explicit node port, the API server allocates a random one.
    weight: 20
    items: [3]
    after: [2]
    waitsWhile: object.spec.type == "NodePort"
    skills: [external-services]
    resource: services
    namespace: __NS__
    name: seeds
    conditions:
      - that: object.spec.type == "NodePort"
        expect: the type NodePort
      - that: object.spec.ports.exists(p, p.port == 80 && p.?nodePort.orValue(0) == __PORT__)
        expect: port 80 with node port __PORT__
        main: true
        found: object.spec.ports.map(p, string(p.port) + ":" + string(p.?nodePort.orValue(0)))
  - id: traffic
    kind: probe
    title: The node port reaches only seeds
    why: A Service sends traffic to every ready Pod that matches its selector, whichever Deployment owns it.
    weight: 25
    items: [3]
    after: [2]
    skills: [external-services]
    tries:
      - from: {host: base}
        to: {host: node01, port: __PORT__, status: 200, body: spring catalog}
        share: {of: 30, least: 100, most: 100}
  - id: older-responds
    kind: probe
    title: The older Service still responds
    why: Clients inside the cluster still depend on the older application.
    weight: 5
    items: [2]
    skills: [external-services]
    kept: true
    tries:
      - from: {namespace: __OLDNS__}
        to: {host: __OLD__, port: 8000, status: 200, body: order form}
  - id: address
    kind: unchanged
    title: The older Service keeps its cluster IP, port and selector
    why: Clients inside the cluster still use the older application.
    weight: 10
    maxPoints: 60
    items: [2]
    skills: [services]
    resource: services
    namespace: __OLDNS__
    name: __OLD__
    allowRecreate: true
    condition:
      that: object.spec.clusterIP == old.spec.clusterIP && object.spec.selector == old.spec.selector && object.spec.ports.map(p, [p.port, p.targetPort]) == old.spec.ports.map(p, [p.port, p.targetPort])
      expect: the original cluster IP, port and selector
  - id: seeds-kept
    kind: unchanged
    title: The Deployment seeds is unchanged
    why: Changing a Pod template replaces all Pods.
    weight: 5
    resource: deployments.apps
    namespace: __NS__
    name: seeds
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: seeds, allowRecreate: true}
  - id: preview-kept
    kind: unchanged
    title: The other Deployment is unchanged
    why: Its Pods must keep running without receiving customer traffic.
    weight: 5
    resource: deployments.apps
    namespace: __NS__
    name: seeds-preview
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: seeds-preview, allowRecreate: true}
explanation: |
  A node port can belong to only one Service in the cluster, whatever its namespace. The Pods of `seeds-preview` also
  have the label `app=seeds`, so the selector that `kubectl create service` generates would include them.
