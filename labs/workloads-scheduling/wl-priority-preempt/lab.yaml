# yaml-language-server: $schema=../../lab.schema.json
id: wl-priority-preempt
title: Schedule a Pod with a new PriorityClass
domain: workloads-scheduling
competency: Configure Pod admission and scheduling (limits, node affinity, etc.)
skills: [pod-placement]
pages: [priority]
docs:
  - title: Pod Priority and Preemption
    url: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
    search: priority class
    section: Pod priority
difficulty: 2
minutes: 6
kubernetes: current
namespace: __NS__
values:
  ns: [lookout, harbourmaster, coastguard]
  app: [siren, beacon, foghorn]
  class: [alarm-high, urgent, signal]
  top: [90000, 54000, 120000]
task: |
  **Context**

  The worker nodes are at capacity. The Pod of the Deployment `__APP__` in namespace `__NS__` is Pending, although it is more
  important than most of the running workloads.

  **Task**

  1. Find the PriorityClass with the largest value, ignoring the built-in classes. Create a PriorityClass named `__CLASS__`
     with that value minus 1.
  2. Update `__APP__` to use this PriorityClass, and ensure that its Pod is running. It must be able to preempt Pods with a lower priority.

  Do not make `__CLASS__` the global default. Do not modify the other Deployments. Do not modify or delete the existing
  PriorityClasses.
passages:
  1: priority#overview
  2: priority#overview
hints:
  - items: [1]
    text: List the PriorityClasses with `kubectl get priorityclasses --sort-by=.value`. A larger value is more important.
  - items: [1]
    text: PriorityClasses whose names start with `system-` are built in. Create yours with `kubectl create priorityclass NAME --value=N`.
  - items: [2]
    text: '`priorityClassName` is a Pod field, so set it in the Deployment''s `spec.template.spec`.'
prepare:
  - kubectl apply -f classes.yaml
  - kubectl apply -f quay.yaml
  - settle
  - kubectl apply -f app.yaml
checks:
  - id: class
    kind: object
    title: PriorityClass __CLASS__ has the required value
    why: A value that is too high, or a global default, lets Pods preempt workloads that are more important.
    weight: 30
    items: [1]
    resource: priorityclasses.scheduling.k8s.io
    name: __CLASS__
    conditions:
      - that: object.value == __TOP__ - 1
        expect: the largest value of the other classes minus 1, ignoring the built-in classes
  - id: preempts
    kind: object
    title: __CLASS__ allows preemption
    why: A Pod that cannot preempt stays Pending while the nodes are full.
    weight: 5
    items: [2]
    after: [1]
    resource: priorityclasses.scheduling.k8s.io
    name: __CLASS__
    conditions:
      - that: object.?preemptionPolicy.orValue("PreemptLowerPriority") == "PreemptLowerPriority"
        expect: a preemption policy that allows preempting lower-priority Pods
  - id: not-default
    kind: object
    title: __CLASS__ is not the global default
    why: The global default applies to every new Pod that names no class.
    weight: 5
    kept: true
    resource: priorityclasses.scheduling.k8s.io
    name: __CLASS__
    ifExists: true
    conditions:
      - that: '!object.?globalDefault.orValue(false)'
        expect: a PriorityClass that is not the global default
        found: '"globalDefault: true"'
  - id: runs
    kind: converge
    title: __APP__ runs with the new PriorityClass
    why: On a full cluster, the scheduler makes room for a Pod only if it has a higher priority than running Pods.
    weight: 40
    items: [2]
    after: [1]
    resource: deployments.apps
    namespace: __NS__
    name: __APP__
    with:
      priority: {resource: priorityclasses.scheduling.k8s.io, name: __CLASS__}
      pods: {resource: pods, namespace: __NS__, selector: app=__APP__}
    within: 90
    conditions:
      - that: object.spec.template.spec.priorityClassName == "__CLASS__"
        expect: PriorityClass __CLASS__ in the Pod template
        found: object.spec.template.spec.?priorityClassName.orValue("no PriorityClass")
      - that: rolloutComplete(object, 1)
        expect: 1 updated and available replica
        found: describeRollout(object)
      - that: size(ownedPods(object, pods)) == 1 && ownedPods(object, pods)[0].spec.priority == priority.value
        expect: one Pod, with the priority of __CLASS__
        found: ownedPods(object, pods).map(p, "priority " + string(p.spec.priority))
  - id: others-kept
    kind: unchanged
    title: Deployment hold is unchanged
    why: Preempted Pods return when capacity is available, but replicas that were scaled down by hand do not.
    weight: 10
    resource: deployments.apps
    namespace: __NS__
    name: hold
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: hold, allowRecreate: true}
  - id: deck-kept
    kind: unchanged
    title: Deployment deck is unchanged
    why: Freeing capacity by shrinking another Deployment only moves the outage to that application.
    weight: 5
    resource: deployments.apps
    namespace: __NS__
    name: deck
    allowRecreate: true
    fields: [spec]
    objects:
      - {resource: deployments.apps, namespace: __NS__, name: deck, allowRecreate: true}
  - id: classes-kept
    kind: history
    title: The existing PriorityClasses are unchanged
    why: Changing or deleting a PriorityClass affects every new Pod that references it.
    weight: 5
    resource: priorityclasses.scheduling.k8s.io
    always:
      - that: begin.all(b, objects.exists(o, o.metadata.name == b.metadata.name && o.value == b.value && o.?globalDefault.orValue(false) == b.?globalDefault.orValue(false) && o.?preemptionPolicy.orValue("") == b.?preemptionPolicy.orValue("") && o.?description.orValue("") == b.?description.orValue("")))
        expect: the original PriorityClasses and values
        found: 'objects.map(o, o.metadata.name + "=" + string(o.value) + (o.?globalDefault.orValue(false) ? " (global default)" : ""))'
exemptions:
  - {proof: findings, scripts: [class-deleted.sh], reason: The finding lists the remaining classes.}
explanation: |
  When a Pod does not fit on any node, the scheduler looks for a node where it would fit after removing Pods with a
  lower priority. It preempts as few Pods as possible, lowest priority first. A Pod's priority is set when the Pod is
  created and does not change afterward.
