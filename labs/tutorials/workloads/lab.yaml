kind: tutorial
id: workloads
order: 15
title: Jobs, DaemonSets, and StatefulSets
summary: Run Pods to completion, on a schedule, on every node, or with a stable identity.
minutes: 15
kubernetes: current
skills: [jobs, daemonsets-statefulsets]
drills: [dr-job, dr-cronjob, dr-job-from-cronjob, dr-cronjob-suspend, dr-scale-statefulset, dr-edit-daemonset]
lab: gen-workloads/create-cronjob
test: [gen-workloads/create-cronjob]
testChoices: [spec.concurrencyPolicy, spec.jobTemplate.spec.backoffLimit, spec.jobTemplate.spec.activeDeadlineSeconds]
cleanup:
  - kubectl delete cronjob tick sweep --ignore-not-found --wait=false
  - kubectl delete job tally flaky tick-now sweep-now --ignore-not-found --wait=false
  - kubectl delete daemonset,deployment log-agent --ignore-not-found --wait=false
  - kubectl delete statefulset,service queue --ignore-not-found --wait=false
  - kubectl delete pvc data-queue-0 data-queue-1 data-queue-2 --ignore-not-found --wait=false
steps:
  - id: job
    title: Run a Job
    live: components
    text: >-
      A Deployment restarts a program whenever it exits. A Job runs a Pod until it succeeds once. Create a Job that
      counts to 3. Its command follows `--`.
    solution: kubectl create job tally --image=busybox -- sh -c "seq 3"
    checks:
      - kind: object
        resource: jobs.batch
        namespace: default
        name: tally
        conditions:
          - {that: 'object.metadata.name == "tally"', expect: job}
    explanation: >-
      The Job controller created a Pod. `sh -c` runs a line of shell commands in it. The Pod succeeds if the command
      exits with the code 0, and fails with any other code.
  - id: wait
    title: Wait until it completes
    text: >-
      `kubectl wait` returns when an object has a condition in its status. A Job ends with the condition `Complete` or
      `Failed`.
    solution: kubectl wait job tally --for=condition=complete
    output: ['tally condition met']
    explanation: >-
      The Job is complete, and its Pod has the status `Completed`. The Pod no longer uses CPU or memory, but it is kept
      until you delete the Job. `kubectl wait` gives up after 30 seconds, unless you set `--timeout`.
  - id: logs
    title: Read the result
    text: The container has exited. Print what it wrote.
    hints:
      - Use `kubectl logs` with the name of the Pod, or with `job/tally`.
    solution: kubectl logs job/tally
    output: ['^1$', '^3$']
    explanation: >-
      The log is available for as long as the Pod exists. A Job can also run several Pods: `completions` is the number
      that must succeed, and `parallelism` is the number that run at the same time.
  - id: flaky
    title: A Job that fails
    live: components
    text: This Job always fails. `backoffLimit` is the number of retries.
    prediction:
      question: How many Pods will the Job create?
      verify: kubectl get pods -l job-name=flaky -o name | wc -l
      choices:
        - text: One
          feedback: >-
            With `restartPolicy: Never`, a failed container is not restarted.
        - text: Two
          feedback: >-
            `backoffLimit` does not count the first attempt.
        - {text: Three, output: '^3$'}
    given: [tutorial/flaky.yaml]
    solution: |-
      cat tutorial/flaky.yaml
      kubectl apply -f tutorial/flaky.yaml
    skip: 60
    eventually: [failed]
    checks:
      - kind: object
        resource: jobs.batch
        namespace: default
        name: flaky
        conditions:
          - {that: 'object.metadata.name == "flaky"', expect: flaky}
          - {that: 'conditions(object).exists(c, c.type == "Failed")', expect: failed}
    explanation: >-
      `kubectl get pods` shows three Pods: the first attempt and two retries. With `restartPolicy: Never`, each retry
      is a new Pod. With `OnFailure`, the container restarts in the same Pod. `activeDeadlineSeconds` limits the total
      time of the Job, including all retries.
  - id: cronjob
    title: Run a Job on a schedule
    text: >-
      A CronJob (`cj` for short) creates a Job at the times of its schedule. Create one that prints the date every 5
      minutes.
    solution: kubectl create cj tick --image=busybox --schedule='*/5 * * * *' -- date
    checks:
      - kind: object
        resource: cronjobs.batch
        namespace: default
        name: tick
        conditions:
          - {that: 'object.metadata.name == "tick"', expect: cronjob}
    explanation: >-
      A schedule has five fields. `*` matches every value, and `*/5` every fifth value. Quote it, so that the shell does
      not expand `*`. The second example below means every Monday at 06:15.
    diagram: |
      minute  hour  day  month  weekday
      */5     *     *    *      *
      15      6     *    *      1
  - id: levels
    title: Three levels of settings
    text: Print the CronJob `tick` as YAML, and count the fields named `spec`.
    hints:
      - Use `kubectl get cj` with `-o yaml`.
    solution: kubectl get cj tick -o yaml
    output: ['jobTemplate:', 'name: tick$']
    scrollUp: true
    explanation: >-
      A CronJob contains a Job template, which contains a Pod template. In the outer `spec`, `concurrencyPolicy` applies
      if the previous Job is still running: `Allow` runs both, `Forbid` skips the new one, and `Replace` stops the old
      one. `successfulJobsHistoryLimit` and `failedJobsHistoryLimit` set how many finished Jobs are kept.
    diagram: |
      spec                  CronJob: schedule
      └ jobTemplate.spec    Job: backoffLimit
        └ template.spec     Pod: restartPolicy
  - id: limits
    title: Put each setting on its level
    text: >-
      Change `tick`, so that it skips a run while the previous Job is still running, and so that each Job is terminated
      after 60 seconds.
    hints:
      - >-
        Run `kubectl edit cj tick`. Set `concurrencyPolicy` in `spec`, and add `activeDeadlineSeconds` to
        `spec.jobTemplate.spec`.
    solution: |-
      kubectl patch cj tick -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
      kubectl patch cj tick -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":60}}}}'
    wrong:
      pod-deadline: |-
        kubectl patch cj tick -p '{"spec":{"concurrencyPolicy":"Forbid","jobTemplate":{"spec":{"template":{"spec":{"activeDeadlineSeconds":60}}}}}}'
    checks:
      - kind: object
        resource: cronjobs.batch
        namespace: default
        name: tick
        conditions:
          - {that: 'object.spec.concurrencyPolicy == "Forbid"', expect: forbid}
          - {that: 'object.spec.jobTemplate.spec.activeDeadlineSeconds == 60', expect: deadline}
    explanation: >-
      The change applies only to Jobs that are created from now on. The level matters: a Pod also has the field
      `activeDeadlineSeconds`, but there it limits one attempt instead of the whole Job.
  - id: trigger
    title: Run it now
    live: components
    text: You do not have to wait for the schedule to test a CronJob. `--from` creates a Job from its template.
    solution: kubectl create job tick-now --from=cronjob/tick
    remove: kubectl delete job tick-now
    checks:
      - kind: object
        resource: jobs.batch
        namespace: default
        name: tick-now
        conditions:
          - {that: 'object.metadata.?ownerReferences.orValue([]).exists(o, o.name == "tick")', expect: manual}
    explanation: >-
      `kubectl get jobs` lists it next to the scheduled Jobs, whose names end in a number. To pause the schedule without
      deleting the CronJob, set `suspend: true` in its `spec`.
  - id: daemonsets
    title: One Pod on every node
    text: >-
      A DaemonSet (`ds`) runs one Pod on each node, for example to collect logs or to set up the network. List the
      DaemonSets in `kube-system`.
    hints:
      - Use `kubectl get daemonsets` with `-n`.
    solution: kubectl get daemonsets -n kube-system
    output: ['DESIRED', 'kube-proxy ']
    explanation: >-
      kube-proxy has one Pod per node, and a new node gets one automatically. There is no `kubectl create daemonset`.
      Instead, start with the manifest of a Deployment: change the `kind`, and delete the fields `replicas` and
      `strategy`, which a DaemonSet does not have.
  - id: convert
    title: Create a DaemonSet
    live: components
    text: Convert the Deployment in `tutorial/log-agent.yaml` to a DaemonSet, and apply it. The cluster has three nodes.
    prediction:
      question: How many Pods will the DaemonSet have?
      verify: kubectl get daemonset log-agent
      choices:
        - text: One
          feedback: A DaemonSet has no replica count, and runs on each eligible node.
        - {text: Two, output: '^log-agent +2 +2 '}
        - text: Three
          feedback: Taints apply to the Pods of a DaemonSet too.
    given: [tutorial/log-agent.yaml]
    hints:
      - >-
        Open the file in `vim`. Set `kind: DaemonSet`, and delete the line with `replicas` by pressing `dd` on it.
    solution: |-
      vim tutorial/log-agent.yaml
      kubectl apply -f tutorial/log-agent.yaml
    edit: |2-
      -kind: Deployment
      +kind: DaemonSet
      @@
      -  replicas: 1
    wrong:
      unchanged: kubectl apply -f tutorial/log-agent.yaml
    checks:
      - kind: object
        resource: daemonsets.apps
        namespace: default
        name: log-agent
        conditions:
          - {that: 'object.metadata.name == "log-agent"', expect: daemonset}
    explanation: >-
      `kubectl get pods -o wide` shows only two Pods, one on each worker node. The control plane node has a taint, and
      this Pod template has no toleration for it. A `nodeSelector` would restrict the nodes further.
  - id: statefulset
    title: Pods with an identity
    live: components
    text: >-
      The Pods of a Deployment are interchangeable. A StatefulSet (`sts`) gives each Pod a fixed name and its own
      storage, as a database needs.
    given: [tutorial/queue.yaml]
    solution: |-
      cat tutorial/queue.yaml
      kubectl apply -f tutorial/queue.yaml
    skip: 60
    eventually: [ready]
    checks:
      - kind: object
        resource: statefulsets.apps
        namespace: default
        name: queue
        conditions:
          - {that: 'object.spec.replicas == 3', expect: statefulset}
          - {that: 'replicas(object).ready == 3', expect: ready}
    scrollUp: true
    explanation: >-
      The Pods started one after another. `volumeClaimTemplates` created a PVC for each. `serviceName` names a headless
      Service (`clusterIP: None`), which gives each Pod its own DNS name, such as `queue-0.queue`. A replacement Pod
      gets the same name and the same PVC. In a file, `---` separates objects.
  - id: shrink
    title: Scale it down
    live: components
    text: Scale `queue` to 1 replica, and then list the PVCs.
    prediction:
      question: How many PVCs will remain?
      choices:
        - text: One
          feedback: Scaling down deletes Pods, but not their data.
        - {text: Three, output: '(^data-queue-\d +Bound.*\n){3}'}
    hints:
      - Use `kubectl scale statefulset` with `--replicas`, and then `kubectl get pvc`.
    solution: |-
      kubectl scale statefulset queue --replicas=1
      kubectl get pvc
    output: ['data-queue-2\b']
    checks:
      - kind: object
        resource: statefulsets.apps
        namespace: default
        name: queue
        conditions:
          - {that: 'object.spec.replicas == 1', expect: one}
    explanation: >-
      The Pods with the highest numbers are deleted first, so `queue-0` remains. All three PVCs still exist, and the
      Pods get their data back if you scale up again. By default, even deleting the StatefulSet keeps them.
  - id: challenge
    title: 'Your turn: a nightly Job'
    text: >-
      Create a CronJob named `sweep` that runs `date` in the image `busybox` every day at 02:30. Test it with a Job
      named `sweep-now`, which must complete. Also pause the schedule of `tick`, without deleting it.
    challenge: true
    solution: |-
      kubectl create cj sweep --image=busybox --schedule='30 2 * * *' -- date
      kubectl create job sweep-now --from=cj/sweep
      kubectl patch cj tick -p '{"spec":{"suspend":true}}'
    also:
      shell: |-
        kubectl patch cronjob tick --type=merge -p '{"spec":{"suspend":true}}'
        kubectl create cronjob sweep --image=busybox:1.37 --schedule='30 02 * * *' -- sh -c date
        kubectl create job sweep-now --from=cronjob/sweep
    wrong:
      swapped-fields: |-
        kubectl create cj sweep --image=busybox --schedule='2 3 * * *' -- date
        kubectl create job sweep-now --from=cj/sweep
        kubectl patch cj tick -p '{"spec":{"suspend":true}}'
      unrelated-job: |-
        kubectl create cj sweep --image=busybox --schedule='30 2 * * *' -- date
        kubectl create job sweep-now --image=busybox -- date
        kubectl patch cj tick -p '{"spec":{"suspend":true}}'
      deleted: |-
        kubectl create cj sweep --image=busybox --schedule='30 2 * * *' -- date
        kubectl create job sweep-now --from=cj/sweep
        kubectl delete cj tick
    eventually: [complete]
    checks:
      - kind: object
        resource: cronjobs.batch
        namespace: default
        name: sweep
        conditions:
          - {that: 'object.spec.schedule.matches("^ *30 +0?2( +[*?](/1)?){3} *$") && !object.spec.suspend', expect: nightly}
          - that: >-
              object.spec.jobTemplate.spec.template.spec.containers.all(c,
              shortImage(c.image).matches("^busybox(:|$)") && commandLine(c).exists(word, word.matches("\\bdate\\b")))
            expect: command
      - kind: object
        resource: cronjobs.batch
        namespace: default
        name: tick
        conditions:
          - {that: object.spec.suspend, expect: suspended}
      - kind: object
        resource: jobs.batch
        namespace: default
        name: sweep-now
        conditions:
          - {that: 'object.metadata.?ownerReferences.orValue([]).exists(o, o.name == "sweep")', expect: tested}
          - {that: 'object.status.?succeeded.orValue(0) > 0', expect: complete}
    explanation: >-
      Choose the workload by what the Pods need. Use a Deployment for interchangeable replicas, a StatefulSet for fixed
      names and storage, a DaemonSet for one Pod per node, and a Job or CronJob for work that ends. The official page is
      "Workload Management" on kubernetes.io.
expectations:
  job: Job tally
  flaky: Job flaky
  failed: the Job has used all of its retries (this takes about 40 seconds)
  cronjob: CronJob tick
  forbid: a concurrency policy that skips the new run
  deadline: a deadline of 60 seconds in the Job's spec
  manual: Job tick-now, created from the CronJob
  daemonset: DaemonSet log-agent
  statefulset: StatefulSet queue with 3 replicas
  ready: 3 ready Pods (this takes up to a minute)
  one: StatefulSet queue with 1 replica
  nightly: CronJob sweep that runs every day at 02:30
  command: sweep runs date in the image busybox
  suspended: the schedule of CronJob tick is paused
  tested: Job sweep-now, created from the CronJob
  complete: Job sweep-now is complete (if it fails, delete it and create it again)
