group: jobs
kubernetes: current
skills: [jobs]
values:
  space: [coast, ridge, delta, harbor, meadow, canyon, tundra, lagoon, summit, valley, fjord, mesa]
  job: [tally, bell, sweep, digest, rotate, purge, export, backup, census, compact, reindex, notify]
drills:
  - id: dr-job
    title: create job
    par_seconds: 54
    goal: In namespace `__SPACE__`, create a Job named `__JOB__` that runs `sh -c "seq __LAST__"` in the image `busybox`. When it completes, save its log to `/opt/drill/__JOB__.log`.
    tip: '`logs job/NAME` finds the Job''s Pod for you. Wait first, because the log is not available until the container starts.'
    values:
      last: [5, 6]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: jobs.batch
        namespace: __SPACE__
        name: __JOB__
        conditions:
          - {that: 'object.status.succeeded == 1', expect: a completed Job, found: '"the Job has not completed"'}
          - {that: 'object.spec.template.spec.containers.exists(c, shortImage(c.image).matches("^busybox(:|$)") && commandLine(c).join(" ").endsWith("seq __LAST__"))', expect: seq __LAST__ run in the image busybox, found: 'object.spec.template.spec.containers.map(c, c.image + ": " + commandLine(c).join(" "))'}
      - kind: file
        path: /opt/drill/__JOB__.log
        as: lines
        conditions:
          - {that: 'size(value) == __LAST__ && value[0] == "1" && value[size(value) - 1] == "__LAST__"', expect: the numbers from 1 to __LAST__, found: value}
    solution:
      - kubectl create job __JOB__ -n __SPACE__ --image=busybox -- sh -c "seq __LAST__"
      - kubectl wait job __JOB__ -n __SPACE__ --for=condition=complete && kubectl logs job/__JOB__ -n __SPACE__ > /opt/drill/__JOB__.log
    wrong:
      - ['kubectl create job __JOB__ -n __SPACE__ --image=busybox -- sh -c "seq __LAST__"', 'kubectl logs job/__JOB__ -n __SPACE__ > /opt/drill/__JOB__.log']
      - ['kubectl create job __JOB__ -n __SPACE__ --image=busybox -- true', 'kubectl wait job __JOB__ -n __SPACE__ --for=condition=complete', 'seq __LAST__ > /opt/drill/__JOB__.log']
  - id: dr-cronjob
    title: create cronjob
    par_seconds: 28
    goal: In namespace `__SPACE__`, create a CronJob named `__JOB__` that runs `date` in the image `busybox` every __PAUSE__ minutes.
    tip: The fields are minute, hour, day of month, month and day of week. `*/N` means every N, but `N` means only at N.
    values:
      pause: [15, 10, 20]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: cronjobs.batch
        namespace: __SPACE__
        name: __JOB__
        conditions:
          - {that: 'object.spec.schedule.matches("^((\\*|0|0-59)/__PAUSE__|" + {10: "0,10,20,30,40,50", 15: "0,15,30,45", 20: "0,20,40"}[__PAUSE__] + ")( [*?]){4}$")', expect: a schedule of every __PAUSE__ minutes, found: object.spec.schedule}
          - {that: 'object.spec.jobTemplate.spec.template.spec.containers.map(c, shortImage(c.image)).exists(i, i.matches("^busybox(:|$)"))', expect: the image busybox, found: 'object.spec.jobTemplate.spec.template.spec.containers.map(c, c.image)'}
          - {that: 'commandLine(object.spec.jobTemplate.spec.template.spec.containers[0]).join(" ").matches("^((/bin/)?sh -c )?(/bin/)?date$")', expect: the command date, found: 'commandLine(object.spec.jobTemplate.spec.template.spec.containers[0]).join(" ")'}
    solution:
      - kubectl create cj __JOB__ -n __SPACE__ --image=busybox --schedule="*/__PAUSE__ * * * *" -- date
    wrong:
      - ['kubectl create cj __JOB__ -n __SPACE__ --image=busybox --schedule="__PAUSE__ * * * *" -- date']
      - ['kubectl create cj __JOB__ -n __SPACE__ --image=nginx --schedule="*/__PAUSE__ * * * *" -- date']
  - id: dr-job-from-cronjob
    title: create job --from
    par_seconds: 19
    goal: In namespace `__SPACE__`, create a Job named `__JOB__-1` from the CronJob `__JOB__`.
    tip: '`--from` copies the CronJob''s Job template, so you can test it without waiting for the schedule.'
    prepare:
      - kubectl create namespace __SPACE__
      - 'kubectl create cronjob __JOB__ -n __SPACE__ --image=busybox:1.36 --schedule="0 4 * * *" -- date'
    checks:
      - kind: converge
        resource: jobs.batch
        namespace: __SPACE__
        name: __JOB__-1
        with:
          cron: {resource: cronjobs.batch, namespace: __SPACE__, name: __JOB__}
        conditions:
          - that: object.spec.template.spec == cron.spec.jobTemplate.spec.template.spec
            expect: the Pod template of CronJob __JOB__
            found: >-
              allContainers(object).map(c, "container " + c.name + " with " + c.image + " and the command " + commandLine(c).join(" ")) +
              ["restartPolicy: " + object.spec.template.spec.restartPolicy]
          - {that: 'object.status.succeeded == 1', expect: a completed Job, found: '"the Job has not completed"'}
    solution:
      - kubectl create job __JOB__-1 -n __SPACE__ --from=cj/__JOB__
    also:
      - ['kubectl get cj __JOB__ -n __SPACE__ -o json | jq ''{apiVersion: "batch/v1", kind: "Job", metadata: {name: "__JOB__-1"}, spec: .spec.jobTemplate.spec}'' | kubectl apply -n __SPACE__ -f -']
    wrong:
      - ['kubectl create job __JOB__-1 -n __SPACE__ --image=busybox:1.36 -- date']
  - id: dr-cronjob-suspend
    title: suspend a CronJob
    par_seconds: 20
    goal: In namespace `__SPACE__`, suspend the CronJob `__JOB__`.
    tip: Set `suspend` in the CronJob's own spec, not in its Job template. Jobs that have already started keep running.
    prepare:
      - kubectl create namespace __SPACE__
      - kubectl create cronjob __JOB__ -n __SPACE__ --image=busybox:1.36 --schedule="0 4 * * *" -- date
    checks:
      - kind: object
        resource: cronjobs.batch
        namespace: __SPACE__
        name: __JOB__
        conditions:
          - {that: 'object.spec.?suspend.orValue(false)', expect: a suspended CronJob, found: '"spec.suspend is false"'}
    solution:
      - kubectl patch cj __JOB__ -n __SPACE__ -p '{"spec":{"suspend":true}}'
    wrong:
      - [kubectl delete cj __JOB__ -n __SPACE__]
      - ['kubectl patch cj __JOB__ -n __SPACE__ -p ''{"spec":{"jobTemplate":{"spec":{"suspend":true}}}}''']
  - id: dr-job-parallel
    title: completions
    par_seconds: 39
    goal: In namespace `__SPACE__`, edit `~/job.yaml` so that the Job `__JOB__` needs __TOTAL__ completions and runs 2 Pods at a time, and create it.
    tip: In vim, align both fields with `template`.
    values:
      total: [4, 5, 6]
    files:
      job.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: __JOB__
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: job
                image: busybox:1.36
                command: [date]
    given: [job.yaml]
    prepare:
      - kubectl create namespace __SPACE__
    checks:
      - kind: object
        resource: jobs.batch
        namespace: __SPACE__
        name: __JOB__
        conditions:
          - {that: 'object.spec.?completions.orValue(1) == __TOTAL__', expect: __TOTAL__ completions}
          - {that: object.spec.parallelism == 2, expect: 2 Pods at a time}
    solution:
      - vim job.yaml
      - kubectl apply -n __SPACE__ -f job.yaml
    edited:
      job.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: __JOB__
        spec:
          completions: __TOTAL__
          parallelism: 2
          template:
            spec:
              restartPolicy: Never
              containers:
              - name: job
                image: busybox:1.36
                command: [date]
    also:
      - [yq -i '.spec.completions = __TOTAL__ | .spec.parallelism = 2' job.yaml, kubectl create -n __SPACE__ -f job.yaml]
    wrong:
      - ['echo ''  completions: __TOTAL__'' >> job.yaml', kubectl apply -n __SPACE__ -f job.yaml]
