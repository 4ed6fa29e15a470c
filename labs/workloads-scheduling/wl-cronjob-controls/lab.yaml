# yaml-language-server: $schema=../../lab.schema.json
id: wl-cronjob-controls
title: Create a CronJob with a deadline and retry limit
domain: workloads-scheduling
competency: Understand the primitives used to create robust, self-healing, application deployments
skills: [jobs]
pages: [jobs]
docs:
  - title: CronJob
    url: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
    search: cronjob
    section: Example
  - title: Jobs
    url: https://kubernetes.io/docs/concepts/workloads/controllers/job/
    search: job
    section: Job termination and cleanup
difficulty: 1
minutes: 5
kubernetes: current
anywhere: true
namespace: __NS__
values:
  ns: [chime, belfry, carillon]
  job: [bell, gong, hourglass]
  every: [10, 15, 20]
  deadline: [40, 25, 90]
  retries: [2, 1, 3]
  kept: [2, 4]
task: |
  **Task**

  1. Create a CronJob named `__JOB__` in namespace `__NS__` as follows:
     - Use one container named `ringer`, with the image `busybox:1.37` and the command `sh -c "date; echo ding"`.
     - Run it every __EVERY__ minutes, starting on the hour.
     - Skip a run if the previous Job is still running.
     - Terminate each Job after __DEADLINE__ seconds, including any retries.
     - Limit the number of retries to __RETRIES__, and use a new Pod for each retry.
     - Keep __KEPT__ successful Jobs and 1 failed Job.
  2. Then manually create a Job named `__JOB__-now` from the CronJob, and ensure that it completes successfully.
passages:
  1: jobs#overview
  2: jobs#overview
hints:
  - items: [1]
    text: Generate a manifest with `kubectl create cronjob ... --dry-run=client -o yaml`, then add the remaining fields.
  - items: [1]
    text: 'The fields are on three levels: the CronJob spec (schedule, concurrency, history), `jobTemplate.spec` (deadline, retries), and the Pod template (containers, `restartPolicy`).'
  - items: [1]
    text: Set `concurrencyPolicy`, `successfulJobsHistoryLimit`, `activeDeadlineSeconds`, `backoffLimit` and `restartPolicy`.
  - items: [2]
    text: Run `kubectl create job NAME --from=cronjob/__JOB__`.
prepare:
  - kubectl create namespace __NS__
checks:
  - id: cronjob
    kind: object
    title: The CronJob runs the container on schedule
    why: A wrong schedule runs the Job too often or too rarely.
    weight: 25
    items: [1]
    resource: cronjobs.batch
    namespace: __NS__
    name: __JOB__
    conditions:
      - that: object.spec.schedule.matches("^\\s*((\\*|0|0-5[0-9])/__EVERY__|" + {10:"0,10,20,30,40,50", 15:"0,15,30,45", 20:"0,20,40"}[__EVERY__] + ")(\\s+[*?](/1)?){4}\\s*$")
        expect: a schedule of every __EVERY__ minutes
        main: true
        found: object.spec.schedule
      - that: object.spec.jobTemplate.spec.template.spec.containers.map(c, c.name + " " + shortImage(c.image)) == ["ringer busybox:1.37"]
        expect: one container named ringer with the image busybox:1.37
      - that: commandLine(mainContainer(object, "ringer")).map(w, w.trim()) in [["sh", "-c", "date; echo ding"], ["/bin/sh", "-c", "date; echo ding"]]
        expect: the command sh -c "date; echo ding"
        found: commandLine(mainContainer(object, "ringer")).join(" ")
      - that: '!object.spec.?suspend.orValue(false)'
        expect: an active CronJob
        found: '"the CronJob is suspended"'
  - id: concurrency
    kind: object
    title: Runs do not overlap
    why: By default, a new Job starts even if the previous one is still running.
    weight: 10
    items: [1]
    resource: cronjobs.batch
    namespace: __NS__
    name: __JOB__
    conditions:
      - that: object.spec.concurrencyPolicy == "Forbid"
        expect: a concurrency policy that skips overlapping runs
  - id: limits
    kind: object
    title: Each Job has a deadline
    why: Without a deadline, a Job that hangs blocks all later runs.
    weight: 10
    items: [1]
    resource: cronjobs.batch
    namespace: __NS__
    name: __JOB__
    conditions:
      - that: object.spec.jobTemplate.spec.activeDeadlineSeconds == __DEADLINE__
        expect: a Job deadline of __DEADLINE__ seconds
        found: object.spec.jobTemplate.spec.?activeDeadlineSeconds.orValue("no deadline in the Job spec")
  - id: retries
    kind: object
    title: Retries are limited, and use new Pods
    why: By default, a failing Job is retried six times.
    weight: 10
    items: [1]
    resource: cronjobs.batch
    namespace: __NS__
    name: __JOB__
    conditions:
      - that: object.spec.jobTemplate.spec.?backoffLimit.orValue(6) == __RETRIES__
        expect: a retry limit of __RETRIES__
        found: object.spec.jobTemplate.spec.?backoffLimit.orValue(6)
      - that: object.spec.jobTemplate.spec.template.spec.restartPolicy == "Never"
        expect: a restart policy that creates a new Pod for each retry
  - id: history
    kind: object
    title: The history is limited
    why: Finished Jobs and their Pods remain until the history limit removes them.
    weight: 10
    items: [1]
    resource: cronjobs.batch
    namespace: __NS__
    name: __JOB__
    conditions:
      - that: object.spec.successfulJobsHistoryLimit == __KEPT__ && object.spec.failedJobsHistoryLimit == 1
        expect: history limits of __KEPT__ successful Jobs and 1 failed Job
        found: string(object.spec.successfulJobsHistoryLimit) + " successful and " + string(object.spec.failedJobsHistoryLimit) + " failed"
  - id: by-hand
    kind: history
    title: Job __JOB__-now was created from the CronJob
    why: A manual run tests the CronJob only if it uses the same Job template as the scheduled runs.
    weight: 15
    items: [2]
    after: [1]
    resource: jobs.batch
    namespace: __NS__
    name: __JOB__-now
    ever:
      - that: object != null && ownedBy(object, "CronJob", "__JOB__")
        expect: Job __JOB__-now created from CronJob __JOB__
        found: 'object == null ? "no such Job" : "a Job that was not created from the CronJob"'
    onRealCluster:
      title: The manual Job has the settings of the CronJob
      resource: cronjobs.batch
      namespace: __NS__
      name: __JOB__
      with:
        jobs: {resource: jobs.batch, namespace: __NS__}
      # The history limit may already have deleted the Job.
      conditions:
        - that: jobs.filter(j, j.metadata.name == "__JOB__-now").all(j, ownedBy(j, "CronJob", "__JOB__"))
          expect: Job __JOB__-now created from CronJob __JOB__
          found: '"a Job that the CronJob does not own"'
        - that: >-
            jobs.filter(j, j.metadata.name == "__JOB__-now").all(j,
            j.spec.?activeDeadlineSeconds.orValue(0) == __DEADLINE__ && j.spec.?backoffLimit.orValue(6) == __RETRIES__)
          expect: Job __JOB__-now with the CronJob's deadline and retry limit
          found: '"a Job with another deadline or retry limit"'
  - id: inherited
    kind: object
    title: The Job has the limits of the CronJob
    why: A Job copies the template when it is created, and does not get later changes.
    weight: 10
    items: [2]
    after: [1]
    waitsWhile: cronjob == null
    resource: jobs.batch
    namespace: __NS__
    name: __JOB__-now
    when: ever
    with:
      cronjob: {resource: cronjobs.batch, namespace: __NS__, name: __JOB__}
    conditions:
      - that: object.spec.?activeDeadlineSeconds.orValue("not set") == cronjob.spec.jobTemplate.spec.?activeDeadlineSeconds.orValue("not set")
        expect: the CronJob's deadline
      - that: object.spec.backoffLimit == cronjob.spec.jobTemplate.spec.?backoffLimit.orValue(6)
        expect: the CronJob's retry limit
  - id: rang
    kind: converge
    title: A Job of the CronJob completed
    why: The API server accepts a CronJob whose command cannot run, so only a completed Job proves that it works.
    weight: 10
    items: [2]
    after: [1]
    resource: cronjobs.batch
    namespace: __NS__
    name: __JOB__
    within: 90
    conditions:
      - that: has(object.status.lastSuccessfulTime)
        expect: a successfully completed Job
        found: '"no Job of this CronJob has completed"'
explanation: |
  Two fields resemble the Job's `activeDeadlineSeconds` but do something else. The CronJob's `startingDeadlineSeconds`
  limits how late a Job may start, and the Pod's `activeDeadlineSeconds` limits a single Pod rather than the Job and all
  of its retries.
