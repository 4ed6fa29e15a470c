# yaml-language-server: $schema=../../fault.schema.json
id: job-deadline
layer: workloads
skills: [inspect-resources, jobs]
title: The deadline of a Job expires before its Pod can finish
symptom: job
observed: {as: job-incomplete}
passage: jobs#overview
changes: [job]
mayChange:
  - {object: CronJob __JOB__, field: ^activeDeadlineSeconds, to: '\d'}
mustKeep:
  - {object: CronJob __JOB__, field: '^activeDeadlineSeconds|^(command of )?container prepare'}
inject:
  - |
    kubectl patch cronjob __JOB__ -n __NS__ \
      -p '{"spec": {"jobTemplate": {"spec": {"activeDeadlineSeconds": 10, "template": {"spec": {"initContainers": [
        {"name": "prepare", "image": "busybox:1.37", "command": ["sleep", "20"],
         "resources": {"requests": {"memory": "16Mi"}}}]}}}}}}'
evidence:
  run: kubectl describe cronjob __JOB__ -n __NS__
  pattern: 'Active Deadline Seconds: +10s'
investigation: |
  # Find out why the Job failed
  # The deadline covers the whole Job, including an init container that takes 20 seconds.
  kubectl describe job trial -n __NS__
  #> DeadlineExceeded|Active Deadline|^      (?:sleep|20)$
repair: |
  # Raise the deadline in the CronJob
  kubectl patch cronjob __JOB__ -n __NS__ \
    -p '{"spec": {"jobTemplate": {"spec": {"activeDeadlineSeconds": 300}}}}'
candidates:
  delete-addition:
    wrong: The Job loses its deadline and its preparation step.
explanation: >-
  The Jobs fail with the reason `DeadlineExceeded`. `activeDeadlineSeconds` limits a whole Job to 10 seconds, but its
  init container alone takes 20.
