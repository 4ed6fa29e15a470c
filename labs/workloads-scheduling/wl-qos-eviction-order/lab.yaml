# yaml-language-server: $schema=../../lab.schema.json
id: wl-qos-eviction-order
title: Identify the Pods that are evicted first
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [resources, output-formats]
pages: [resources]
docs:
  - {title: Pod Quality of Service Classes, url: https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/}
  - {title: Node-pressure Eviction, url: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/}
difficulty: 2
minutes: 7
kubernetes: current
namespace: __NS__
values:
  ns: [cannery, smokehouse]
  names:
    - {unset: brine, single: labeler, limited: sorter, partial: packer, critical: ledger}
    - {unset: packer, single: sorter, limited: labeler, partial: ledger, critical: brine}
task: |
  **Context**

  The nodes are running low on memory. All Pods in namespace `__NS__` have the same priority.

  **Task**

  1. Find the Pods in this namespace whose quality of service (QoS) class makes them the first candidates for eviction.
     Write their names to `~/evicted-first.txt`, one per line.
  2. Change the Deployment `__CRITICAL__` so that its Pods have the QoS class that is evicted last.

  Do not change any resource requests, and do not modify the other workloads.
passages:
  1: resources#overview
  2: resources#overview
hints:
  - items: [1, 2]
    text: Kubernetes derives a Pod's QoS class from the requests and limits of all of its containers, and stores it in `.status.qosClass`.
  - items: [1]
    text: '`BestEffort` Pods are evicted first and `Guaranteed` Pods last. Show the class with `-o custom-columns=NAME:.metadata.name,QOS:.status.qosClass`.'
  - items: [2]
    text: A Pod is `Guaranteed` if every container has CPU and memory limits that equal its requests.
prepare:
  - kubectl apply -f workloads.yaml
checks:
  - id: first
    kind: file
    title: evicted-first.txt lists the correct Pods
    why: A Pod without requests exceeds them as soon as it uses any memory, so the kubelet evicts it first.
    weight: 45
    items: [1]
    skills: [resources, output-formats]
    path: evicted-first.txt
    as: column
    with:
      original: {resource: pods, namespace: __NS__, when: start}
      pods: {resource: pods, namespace: __NS__}
      all: {resource: pods, namespace: __NS__, when: ever}
    conditions:
      # The list may describe the start or the present. The user's own test Pods are optional.
      - that: >-
          [original, pods.filter(p, has(p.metadata.ownerReferences) || p.metadata.name == "__SINGLE__")].exists(state,
          state.all(p, p.status.?qosClass.orValue("") != "BestEffort" || p.metadata.name in value)) &&
          value.all(name, all.exists(p, p.metadata.name == name && p.status.?qosClass.orValue("") == "BestEffort"))
        expect: the names of all Pods in the QoS class that is evicted first, and no others
        found: value
  - id: protected
    kind: converge
    title: The Pods of __CRITICAL__ are evicted last
    why: Without Pod-level resources, one container without matching limits lowers the QoS class of the whole Pod.
    weight: 40
    items: [2]
    skills: [resources]
    resource: pods
    namespace: __NS__
    selector: app=__CRITICAL__
    within: 90
    conditions:
      - that: size(objects) > 0 && objects.all(p, p.status.qosClass == "Guaranteed" && p.status.phase == "Running")
        expect: running Pods in the QoS class that is evicted last
        found: objects.map(p, p.status.qosClass + " (" + p.status.phase + ")")
  - id: requests
    kind: unchanged
    title: The requests of __CRITICAL__ are unchanged
    why: Higher requests reserve more of a node's capacity, which is already scarce.
    weight: 10
    resource: deployments.apps
    namespace: __NS__
    name: __CRITICAL__
    allowRecreate: true
    condition:
      that: >-
        old.spec.template.spec.containers.all(o, object.spec.template.spec.containers.exists(c, c.name == o.name &&
        ["cpu", "memory"].all(r, c.resources.?requests.orValue(c.resources.?limits.orValue({}))[r] == o.resources.requests[r])))
      expect: the same containers with the same requests
  - id: others
    kind: unchanged
    title: The other workloads are unchanged
    why: Changing their resources would change the order of eviction that the file reports.
    weight: 5
    objects:
      - {resource: deployments.apps, namespace: __NS__, except: [__CRITICAL__], allowRecreate: true}
explanation: |
  Manifests can mislead: a container with only limits gets requests of the same size, and one container with requests
  makes the whole Pod `Burstable`. The QoS class only predicts the order of eviction. The kubelet itself ranks Pods by
  whether their usage exceeds their requests, then by priority, and then by the size of the excess.
