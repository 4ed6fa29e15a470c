# yaml-language-server: $schema=../../lab.schema.json
id: wl-manual-scheduling
title: Schedule a Pod without the scheduler
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [pod-placement, static-pods, scheduler-controllers]
pages: [node-affinity, static-pods]
docs:
  - {title: Assigning Pods to Nodes, url: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/}
  - {title: Create static Pods, url: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/}
difficulty: 2
minutes: 9
kubernetes: current
host: controlplane
namespace: __NS__
values:
  ns: [fire-drill, rehearsal]
  node: [controlplane, node02]
task: |
  **Context**

  Your team is rehearsing an outage of kube-scheduler. Use namespace `__NS__` and the image `nginx:1.29` for both Pods.

  **Task**

  1. Stop kube-scheduler temporarily, and wait until its Pod is gone.
  2. Create a Pod `pinned` without assigning it to a node, and confirm that it stays `Pending`.
  3. While the scheduler is still stopped, get `pinned` running on the node `__NODE__`. You may recreate the Pod.
  4. Start kube-scheduler again. Create a Pod `scheduled`, and let the scheduler assign it to a node.
passages:
  1: static-pods#overview
  2: kubectl#create-objects
  3: node-affinity#bypass-the-scheduler
  4: static-pods#overview
hints:
  - items: [1]
    text: kube-scheduler is a static Pod. The kubelet stops it when you move its manifest out of `/etc/kubernetes/manifests`.
  - items: [3]
    text: The scheduler's only job is to set `spec.nodeName`. A node selector or affinity has no effect without it.
  - items: [3]
    text: You cannot edit `spec.nodeName` of an existing Pod. Add it to the manifest, and run `kubectl replace --force -f FILE`.
prepare:
  - kubectl create namespace __NS__
checks:
  - id: outage
    kind: history
    title: pinned was Pending during the outage
    why: The rehearsal shows nothing if the scheduler was running and could have placed the Pod.
    weight: 20
    items: [2]
    after: [1]
    skills: [pod-placement, static-pods, scheduler-controllers]
    resource: pods
    namespace: __NS__
    name: pinned
    with:
      schedulers: {resource: pods, namespace: kube-system, selector: component=kube-scheduler}
    ever:
      - that: object != null && !has(object.spec.nodeName) && !schedulers.exists(s, containerStatuses(s).exists(c, has(c.state.running)))
        expect: pinned without a node while kube-scheduler is stopped
        found: &state >-
          (object == null ? "pinned does not exist" : "pinned is on " + object.spec.?nodeName.orValue("no node")) +
          (size(schedulers) > 0 ? ", and the kube-scheduler Pod exists" : ", and kube-scheduler is stopped")
  - id: stopped
    kind: converge
    title: kube-scheduler was stopped
    why: Deleting a mirror Pod does not stop the static Pod.
    weight: 25
    items: [1]
    skills: [pod-placement, static-pods, scheduler-controllers]
    resource: pods
    namespace: kube-system
    selector: component=kube-scheduler
    with:
      original: {resource: pods, namespace: kube-system, name: kube-scheduler-controlplane, when: start}
    within: 30
    conditions:
      - that: objects.all(p, containerStatuses(p).all(c, c.?containerID.orValue("") != containerStatuses(original)[0].containerID))
        expect: a kube-scheduler that is stopped, or was started again
        found: '"its original container, which is still running"'
  - id: assigned
    kind: history
    title: pinned was assigned during the outage
    why: The rehearsal shows nothing if the scheduler was running and could have placed the Pod.
    weight: 10
    items: [3]
    after: [1]
    skills: [pod-placement, static-pods, scheduler-controllers]
    resource: pods
    namespace: __NS__
    name: pinned
    with:
      schedulers: {resource: pods, namespace: kube-system, selector: component=kube-scheduler}
    ever:
      - that: >-
          object != null && nodeName(object) == "__NODE__" && object.status.phase == "Pending" &&
          !schedulers.exists(s, containerStatuses(s).exists(c, has(c.state.running)))
        expect: pinned being assigned to __NODE__ while kube-scheduler is stopped
        found: *state
  - id: pinned
    kind: converge
    title: pinned is running on __NODE__
    why: A kubelet runs only the Pods that are assigned to its node.
    weight: 15
    items: [3]
    after: [1]
    skills: [pod-placement]
    resource: pods
    namespace: __NS__
    name: pinned
    conditions:
      - that: object.spec.?nodeName.orValue("no node") == "__NODE__"
        expect: the node __NODE__
      - that: object.status.phase == "Running"
        expect: a running Pod
      - that: object.spec.containers.exists(c, c.image.matches("(^|/)nginx:1[.]29$"))
        expect: the image nginx:1.29
        found: object.spec.containers.map(c, c.image)
  - id: scheduled
    kind: converge
    title: scheduled is running
    why: Until the scheduler is back, new Pods without a node stay Pending, including replacements for failed ones.
    weight: 25
    items: [4]
    skills: [static-pods, scheduler-controllers]
    resource: pods
    namespace: __NS__
    name: scheduled
    with:
      schedulers: {resource: pods, namespace: kube-system, selector: component=kube-scheduler}
    within: 90
    conditions:
      - that: object.status.phase == "Running"
        expect: a running Pod
        main: true
      - that: object.spec.containers.exists(c, c.image.matches("(^|/)nginx:1[.]29$"))
        expect: the image nginx:1.29
        found: object.spec.containers.map(c, c.image)
      - that: schedulers.exists(s, containerStatuses(s).exists(c, has(c.state.running)))
        expect: kube-scheduler running
        main: true
        found: '"it is not running"'
  - id: unassigned
    kind: history
    title: The choice of node for scheduled was left to the scheduler
    why: A Pod that names its node bypasses the scheduler, so it does not show that scheduling works again.
    weight: 5
    items: [4]
    skills: [pod-placement]
    resource: pods
    namespace: __NS__
    name: scheduled
    ever:
      - that: object != null && !has(object.spec.nodeName)
        expect: the Pod scheduled created without a node
        found: 'object == null ? "it does not exist" : "it was created with a node name"'
exemptions:
  - {proof: verification, scripts: [never-stopped.sh], reason: The first step shows whether the scheduler has stopped.}
explanation: |
  The scheduler only selects a node and sets `spec.nodeName` through a Binding. The kubelet on that node then starts the
  Pod. Setting the field yourself bypasses the scheduler's filters, so a `NoSchedule` taint does not keep the Pod off a
  node. A `nodeSelector` does not help during the outage, because it only restricts the scheduler's choice.
