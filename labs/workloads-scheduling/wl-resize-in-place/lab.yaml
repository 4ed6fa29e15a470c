# yaml-language-server: $schema=../../lab.schema.json
id: wl-resize-in-place
title: Resize a running Pod
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [resources, pods]
pages: [resources]
docs:
  - title: Resize CPU and Memory Resources assigned to Containers
    url: https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/
    search: resize container resources
    section: 'Example 1: Resizing CPU without restart'
difficulty: 2
minutes: 4
kubernetes: current
profile: solo
namespace: weather
values:
  size: [{cpu: 250, memory: 192}, {cpu: 300, memory: 256}]
task: |
  **Context**

  The container `model` of the Pod `forecast` in namespace `weather` is in the middle of a long computation and needs more
  resources. A restart would discard its progress.

  **Task**

  1. Set the CPU request and limit of the container `model` to `__CPU__m`.
  2. Set its memory request and limit to `__MEMORY__Mi`.

  Do not recreate the Pod or restart its containers. Do not change the resources of the container `uploader`.
passages:
  1: resources#resize-a-running-pod
  2: resources#resize-a-running-pod
hints:
  - items: [1, 2]
    text: A regular update cannot change the resources of a Pod, but the `resize` subresource can.
  - items: [1, 2]
    text: A resize must not change the Pod's QoS class, so change each request together with its limit.
  - items: [1, 2]
    text: Run `kubectl edit pod forecast -n weather --subresource=resize`.
prepare:
  - kubectl apply -f weather.yaml
checks:
  - id: cpu
    kind: converge
    title: model has the new CPU resources
    why: A container is throttled at its CPU limit, even if the node has idle CPUs.
    weight: 40
    items: [1]
    skills: [resources, pods]
    resource: pods
    namespace: weather
    name: forecast
    within: 20
    hold: 0
    conditions:
      - that: >-
          object.status.containerStatuses.exists(c, c.name == "model" &&
          [c.resources.requests.cpu, c.resources.limits.cpu].all(amount, quantity(amount) == quantity("__CPU__m")))
        expect: a request and a limit of __CPU__m in the running container
        found: object.status.containerStatuses.filter(c, c.name == "model").map(c, describeResources(c))
  - id: memory
    kind: converge
    title: model has the new memory resources
    why: A container that exceeds its memory limit is killed.
    weight: 40
    items: [2]
    skills: [resources, pods]
    resource: pods
    namespace: weather
    name: forecast
    within: 20
    hold: 0
    conditions:
      - that: >-
          object.status.containerStatuses.exists(c, c.name == "model" &&
          [c.resources.requests.memory, c.resources.limits.memory].all(amount, quantity(amount) == quantity("__MEMORY__Mi")))
        expect: a request and a limit of __MEMORY__Mi in the running container
        found: object.status.containerStatuses.filter(c, c.name == "model").map(c, describeResources(c))
  - id: not-restarted
    kind: unchanged
    title: The containers were not restarted
    why: A new container starts the computation from the beginning.
    weight: 10
    maxPoints: 45
    resource: pods
    namespace: weather
    name: forecast
    condition:
      that: object.status.containerStatuses.map(c, c.containerID) == old.status.containerStatuses.map(c, c.containerID)
      expect: the original containers
  - id: uploader-kept
    kind: unchanged
    allowRecreate: true
    title: The resources of uploader are unchanged
    why: Requests reserve capacity on the node, even if the container does not use it.
    weight: 10
    resource: pods
    namespace: weather
    name: forecast
    condition:
      that: object.spec.containers.filter(c, c.name == "uploader").map(c, c.resources) == [old.spec.containers[0].resources]
      expect: the original resources of uploader
explanation: |
  The kubelet updates the container's cgroup without a restart, unless the container's `resizePolicy` requires one. A
  resize cannot change the QoS class, so the requests of this `Guaranteed` Pod must stay equal to its limits. `kubectl
  replace --force` also results in the new values, but in a new Pod.
