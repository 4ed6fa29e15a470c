# yaml-language-server: $schema=../../lab.schema.json
id: ts-rollout-no-room
title: New Pod stays Pending during a rollout
domain: troubleshooting
competency: Monitor cluster and application resource usage
skills: [resource-usage, resources, rollouts]
pages: [resources]
docs:
  - {title: Resource Management for Pods and Containers, url: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/}
  - {title: Deployments, url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/}
difficulty: 2
minutes: 8
kubernetes: current
namespace: __NS__
values:
  ns: [pottery, brickworks]
  neighbor: [1000Mi, 1100Mi]
task: |
  **Context**

  The Deployment `kiln` in namespace `__NS__` must run on `node02`. Its 3 replicas are running, but every rolling update
  hangs, including the current one.

  **Task**

  1. Lower the memory request of its container so that future rolling updates fit on `node02` alongside the other Pods.
     Request at least 90% of the largest amount that fits.
  2. Ensure that all 3 replicas are updated and available. You may scale the Deployment to 0 temporarily.

  Do not change the Deployment's strategy, image, limits or node selector. Do not modify or move other workloads.
passages:
  1: resources#overview
symptoms:
  - {passage: resources#overview, tutorial: autoscaling}
hints:
  - items: [1]
    text: The Events of the Pending Pod name the resource. The Deployment's strategy determines how many Pods exist during an update.
  - items: [1]
    text: '`kubectl describe node node02` shows the allocatable memory and the requests of each Pod. Subtract the requests of the other Pods.'
  - items: [1, 2]
    text: Divide the rest by 4, for 3 replicas and 1 surge Pod, and round down. Scale to 0 first, because the old Pods keep their requests.
prepare:
  - kubectl create -f kiln.yaml
  - settle
  - kubectl set image deployment kiln -n __NS__ kiln=nginx:1.29
checks:
  - id: request
    kind: object
    title: The memory request has the right size
    why: The scheduler reserves each Pod's request, also for the extra Pod that a rolling update creates.
    weight: 45
    items: [1]
    skills: [resource-usage, resources]
    resource: deployments.apps
    namespace: __NS__
    name: kiln
    with:
      node: {resource: nodes, name: node02}
      pods: {resource: pods}
    conditions:
      - that: >-
          4 * quantity(mainContainer(object, "kiln").resources.requests.memory).asInteger() <= (quantity(node.status.allocatable.memory).asInteger() - pods.filter(p,
          nodeName(p) == "node02" && p.metadata.?labels.?app.orValue("") != "kiln" && p.status.phase in ["Pending",
          "Running"]).map(p, p.spec.containers.map(c, request(c, "memory").asInteger()).sum()).sum())
        expect: a request that leaves room for a rolling update
        main: true
        found: mainContainer(object, "kiln").resources.requests.memory
      - that: >-
          40 * quantity(mainContainer(object, "kiln").resources.requests.memory).asInteger() >= 9 * (quantity(node.status.allocatable.memory).asInteger() - pods.filter(p,
          nodeName(p) == "node02" && p.metadata.?labels.?app.orValue("") != "kiln" && p.status.phase in ["Pending",
          "Running"]).map(p, p.spec.containers.map(c, request(c, "memory").asInteger()).sum()).sum())
        expect: at least 90% of the largest request that fits
        main: true
        found: mainContainer(object, "kiln").resources.requests.memory
  - id: updated
    kind: converge
    title: All 3 replicas are updated and available
    why: Existing Pods keep their old requests until they are replaced.
    weight: 35
    items: [2]
    after: [1]
    skills: [rollouts]
    resource: deployments.apps
    namespace: __NS__
    name: kiln
    within: 90
    conditions:
      - that: rolloutComplete(object, 3)
        expect: 3 updated and available replicas, and no others
        found: describeRollout(object)
  - id: settings
    kind: unchanged
    title: The other settings of kiln are unchanged
    why: With a different strategy, an update would reduce the number of available replicas.
    weight: 10
    resource: deployments.apps
    namespace: __NS__
    name: kiln
    allowRecreate: true
    condition:
      that: >-
        object.spec.strategy == old.spec.strategy && object.spec.template.spec.nodeSelector == old.spec.template.spec.nodeSelector &&
        object.spec.template.spec.containers.map(c, [c.image, c.resources.limits]) == old.spec.template.spec.containers.map(c, [c.image, c.resources.limits])
      expect: the original strategy, image, limits and node selector
  - id: neighbor
    kind: unchanged
    title: The other workloads are unchanged
    why: Taking memory from another workload only moves the shortage.
    weight: 10
    resource: deployments.apps
    namespace: __NS__
    name: glaze
    fields: [spec]
    objects:
      - {resource: deployments.apps, except: [kiln]}
      - {resource: daemonsets.apps}
explanation: |
  The scheduler compares requests with the node's allocatable memory, whatever the Pods really use. With
  `maxUnavailable: 0`, a rolling update needs room for the replicas plus `maxSurge`. A request that fits only three
  times works until the next update.
