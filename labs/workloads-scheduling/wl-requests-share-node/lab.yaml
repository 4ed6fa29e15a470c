# yaml-language-server: $schema=../../lab.schema.json
id: wl-requests-share-node
title: Size resource requests to fit on one node
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [resources]
pages: [resources]
docs:
  - title: Resource Management for Pods and Containers
    url: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
    search: resource management
    section: Container resources example
  - {title: Init Containers, url: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/}
difficulty: 2
minutes: 8
kubernetes: current
namespace: __NS__
values:
  ns: [bindery, printshop, papermill]
  app: [pageworks, folio, signature]
  replicas: [3, 4]
task: |
  **Context**

  Node `node02` is cordoned for maintenance, so all __REPLICAS__ replicas of the Deployment `__APP__` in namespace `__NS__` must run
  on `node01`. Their resource requests are too high to fit.

  **Task**

  1. Lower the CPU and memory requests so that all __REPLICAS__ Pods fit on `node01`. Use the same requests for the container and the init container.
  2. Leave between 10% and 25% of the node's allocatable CPU and memory unrequested, counting the requests of all Pods on the node.
  3. Ensure that all __REPLICAS__ replicas are updated and available on `node01`.

  Do not change the resource limits. Do not uncordon `node02` or change the taints of the control plane node.
passages:
  1: resources#overview
  2: resources#overview
hints:
  - items: [1, 2]
    text: '`kubectl describe node node01` shows `Allocatable` and, under `Allocated resources`, the current requests. These include any running `__APP__` Pods.'
  - items: [1]
    text: This Pod's effective request is the higher of its largest init container request and the sum of its container requests, so you must lower both.
  - items: [3]
    text: A rolling update needs room for an additional Pod. Scale the Deployment to 0, change the requests, and scale it back to __REPLICAS__.
prepare:
  - 'kubectl patch node node02 -p ''{"spec":{"unschedulable":true}}'''
  - kubectl apply -f app.yaml
checks:
  - id: available
    kind: converge
    title: All replicas are available on node01
    why: A Pod whose requests do not fit on any schedulable node stays Pending.
    weight: 25
    items: [3]
    after: [1]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
    within: 90
    conditions:
      - that: object.spec.replicas == __REPLICAS__
        expect: __REPLICAS__ desired replicas
      - that: rolloutComplete(object, __REPLICAS__)
        expect: __REPLICAS__ updated and available replicas
        main: true
        found: describeRollout(object)
      - that: size(ownedPods(object, pods)) == __REPLICAS__ && ownedPods(object, pods).all(p, nodeName(p) == "node01")
        expect: __REPLICAS__ Pods, all on node01
        found: ownedPods(object, pods).map(p, p.spec.?nodeName.orValue("unscheduled"))
  - id: shares
    kind: object
    title: The requests leave the required headroom
    why: The scheduler counts requests, not actual usage, so a fully requested node cannot accept any more Pods.
    weight: 35
    items: [2]
    after: [1]
    waitsWhile: replicas(object).available < object.spec.replicas
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      node: {resource: nodes, name: node01}
      all: {resource: pods}
    conditions:
      - that: >-
          [(all.filter(p, nodeName(p) == "node01" && p.metadata.namespace != "__NS__").map(p, p.spec.containers.map(c,
          request(c, "cpu").asApproximateFloat()).sum()).sum() +
          quantity(mainContainer(object, "press").resources.requests.cpu).asApproximateFloat() * double(__REPLICAS__)) / quantity(node.status.allocatable.cpu).asApproximateFloat()].all(used,
          used <= 0.9001 && used >= 0.7499)
        expect: 10% to 25% of the allocatable CPU of node01 unrequested
        main: true
        found: '[request(mainContainer(object, "press"), "cpu").asApproximateFloat() * double(__REPLICAS__) + all.filter(p, nodeName(p) == "node01" && p.metadata.namespace != "__NS__").map(p, p.spec.containers.map(c, request(c, "cpu").asApproximateFloat()).sum()).sum()].map(used, "requests that total " + string(double(int(1000.0 * used / quantity(node.status.allocatable.cpu).asApproximateFloat())) / 10.0) + "% of it")'
      - that: >-
          [(all.filter(p, nodeName(p) == "node01" && p.metadata.namespace != "__NS__").map(p, p.spec.containers.map(c,
          request(c, "memory").asApproximateFloat()).sum()).sum() +
          quantity(mainContainer(object, "press").resources.requests.memory).asApproximateFloat() * double(__REPLICAS__)) / quantity(node.status.allocatable.memory).asApproximateFloat()].all(used,
          used <= 0.9001 && used >= 0.7499)
        expect: 10% to 25% of the allocatable memory of node01 unrequested
        main: true
        found: '[request(mainContainer(object, "press"), "memory").asApproximateFloat() * double(__REPLICAS__) + all.filter(p, nodeName(p) == "node01" && p.metadata.namespace != "__NS__").map(p, p.spec.containers.map(c, request(c, "memory").asApproximateFloat()).sum()).sum()].map(used, "requests that total " + string(double(int(1000.0 * used / quantity(node.status.allocatable.memory).asApproximateFloat())) / 10.0) + "% of it")'
  - id: fits
    kind: object
    title: All Pods fit on node01
    why: The scheduler reserves the larger of the requests of the init container and the container.
    weight: 25
    items: [1]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      node: {resource: nodes, name: node01}
      all: {resource: pods}
    conditions:
      - that: >-
          object.spec.template.spec.initContainers.all(i, object.spec.template.spec.containers.all(c,
          quantity(i.resources.requests.cpu) == quantity(c.resources.requests.cpu) && quantity(i.resources.requests.memory) == quantity(c.resources.requests.memory)))
        expect: the same requests in the init container and the container
        found: 'allContainers(object).map(c, c.name + ": " + describeResources(c))'
      - that: >-
          ["cpu", "memory"].all(r, podRequest(object, r).asApproximateFloat() * double(__REPLICAS__) + all.filter(p,
          nodeName(p) == "node01" && p.metadata.namespace != "__NS__").map(p, podRequest(p,
          r).asApproximateFloat()).sum() <= quantity(node.status.allocatable[r]).asApproximateFloat() +
          0.0001)
        expect: requests with which __REPLICAS__ Pods fit beside the other Pods on node01
        found: 'allContainers(object).map(c, c.name + ": " + describeResources(c))'
  - id: limits-kept
    kind: unchanged
    allowRecreate: true
    title: The resource limits are unchanged
    why: Lower limits cause CPU throttling or OOM kills, and missing limits let a container starve other Pods.
    weight: 5
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    condition:
      that: >-
        (old.spec.template.spec.containers + old.spec.template.spec.initContainers).all(o, (object.spec.template.spec.containers + object.spec.template.spec.initContainers).exists(c, c.name == o.name &&
        quantity(c.resources.limits.cpu) == quantity(o.resources.limits.cpu) && quantity(c.resources.limits.memory) == quantity(o.resources.limits.memory)))
      expect: the original limits on both containers
  - id: repairs
    kind: unchanged
    title: node02 is still cordoned
    why: Pods that are scheduled on a node under maintenance are disrupted when the node is shut down.
    weight: 5
    resource: nodes
    name: node02
    fields: [spec.unschedulable]
  - id: control-plane-kept
    kind: unchanged
    title: The taints on controlplane are unchanged
    why: The control plane taint keeps applications from competing with kube-apiserver and etcd for resources.
    weight: 5
    resource: nodes
    name: controlplane
    fields: [spec.taints]
explanation: |
  The scheduler counts requests, not actual usage. Init containers run one at a time before the other containers, so
  this Pod's effective request is the higher of its largest init container request and the sum of its container
  requests. If you skip the init container, the Pod stays as large as before.
