# yaml-language-server: $schema=../../lab.schema.json
id: wl-cronjob-sidecar-priority
title: Give a CronJob a sidecar and a priority
domain: workloads-scheduling
competency: Understand the primitives used to create robust, self-healing, application deployments
skills: [pods, pod-placement, jobs]
pages: [sidecars, priority]
docs:
  - title: Sidecar Containers
    url: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
    search: sidecar containers
    section: Jobs with sidecar containers
  - title: Pod Priority and Preemption
    url: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
    search: priority class
    section: Pod priority
difficulty: 2
minutes: 8
kubernetes: current
namespace: __NS__
values:
  ns: [observatory, planetarium]
  class: [batch-first, queue-ahead]
  priority: [{used: 42000, value: 41500}, {used: 27000, value: 26500}]
task: |
  **Context**

  The Jobs of the CronJob `almanac` in namespace `__NS__` never complete, because the container `forwarder` keeps
  streaming the log after `compile` exits.

  **Task**

  1. Make `forwarder` a sidecar container that runs alongside `compile` and does not prevent a Job from completing.
  2. Create a PriorityClass named `__CLASS__` whose value is 500 lower than the priority of the `telescope` Pod in the
     same namespace. Its Pods must never preempt other Pods. Use it for the CronJob's Pods.
  3. Create a Job named `almanac-trial` from the CronJob, and ensure that it completes.

  Do not change the schedule, or the containers' images, commands or mounts.
passages:
  1: sidecars#overview
  2: priority#overview
  3: jobs#overview
hints:
  - items: [1]
    text: 'A sidecar container is an entry in `initContainers` with `restartPolicy: Always`.'
  - items: [2]
    text: A Pod's priority is in `spec.priority`. `kubectl create priorityclass --help` shows the flag for preemption.
  - items: [3]
    text: Edit the CronJob first, because a Job copies the template when it is created. Then run `kubectl create job --from=cronjob/almanac`.
prepare:
  - kubectl create -f sky.yaml
checks:
  - id: sidecar
    kind: object
    title: forwarder is a sidecar container
    why: A Job's Pod completes when all of its regular containers have exited. The kubelet then stops the sidecars.
    weight: 25
    items: [1]
    skills: [pods]
    resource: cronjobs.batch
    namespace: __NS__
    name: almanac
    conditions:
      - that: sidecars(object).exists(c, c.name == "forwarder")
        expect: a sidecar container named forwarder
        found: 'initContainers(object).exists(c, c.name == "forwarder") ? "an init container that must exit before compile starts" : "no such sidecar container"'
  - id: priority
    kind: object
    title: The CronJob uses a PriorityClass with the required value
    why: The value decides the order in which Pods are scheduled.
    weight: 25
    items: [2]
    skills: [pod-placement]
    resource: priorityclasses.scheduling.k8s.io
    name: __CLASS__
    with:
      cronjob: {resource: cronjobs.batch, namespace: __NS__, name: almanac}
    conditions:
      - that: object.value == __VALUE__
        expect: a value that is 500 lower than the priority of the telescope Pod
      - that: cronjob.spec.jobTemplate.spec.template.spec.priorityClassName == "__CLASS__"
        expect: the class __CLASS__ in the CronJob's Pod template
  - id: no-preemption
    kind: object
    title: The PriorityClass never preempts
    why: By default, a pending Pod can evict Pods with a lower priority.
    weight: 10
    items: [2]
    skills: [pod-placement]
    resource: priorityclasses.scheduling.k8s.io
    name: __CLASS__
    with:
      cronjob: {resource: cronjobs.batch, namespace: __NS__, name: almanac}
    conditions:
      - that: object.preemptionPolicy == "Never"
        expect: a class that never preempts other Pods
  - id: trial
    kind: converge
    title: The Job almanac-trial completes
    why: A Job copies the template when it is created, so later changes to the CronJob do not affect it.
    weight: 30
    items: [3]
    after: [1]
    skills: [jobs]
    resource: jobs.batch
    namespace: __NS__
    name: almanac-trial
    with:
      cronjob: {resource: cronjobs.batch, namespace: __NS__, name: almanac}
    conditions:
      - that: hasCondition(object, "Complete")
        expect: a completed Job
        found: '"the Job has not completed"'
      - that: initContainers(object).map(c, c.name) == initContainers(cronjob).map(c, c.name)
        expect: the init and sidecar containers of the CronJob
      - that: >-
          object.spec.template.spec.?priorityClassName.orValue("not set") == cronjob.spec.jobTemplate.spec.template.spec.?priorityClassName.orValue("not set")
        expect: the PriorityClass of the CronJob
  - id: containers
    kind: unchanged
    title: The schedule and the containers are otherwise unchanged
    why: A forwarder that exits by itself can miss the end of the log.
    weight: 10
    resource: cronjobs.batch
    namespace: __NS__
    name: almanac
    allowRecreate: true
    condition:
      that: >-
        object.spec.schedule == old.spec.schedule && old.spec.jobTemplate.spec.template.spec.containers.all(o,
        allContainers(object).exists(c, c.name == o.name && c.image == o.image && c.command == o.command &&
        c.?args.orValue([]) == o.?args.orValue([]) && c.volumeMounts == o.volumeMounts))
      expect: the original schedule, images, commands and mounts
explanation: |
  A Job's Pod succeeds only when all of its regular containers have exited. A sidecar starts first, keeps running, and
  is stopped after the last regular container exits.

  With `preemptionPolicy: Never`, a Pod is placed ahead of Pods with a lower priority in the scheduling queue, but does
  not evict them. The value and the policy of a PriorityClass are immutable, so recreate the class to correct them.
