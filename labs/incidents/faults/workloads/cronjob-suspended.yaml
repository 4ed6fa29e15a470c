# yaml-language-server: $schema=../../fault.schema.json
id: cronjob-suspended
layer: workloads
skills: [inspect-resources, jobs]
title: The CronJob is suspended
symptom: job
observed: {as: job-incomplete}
passage: jobs#common-mistakes
changes: [job]
inject:
  - |-
    kubectl patch cronjob __JOB__ -n __NS__ -p '{"spec": {"suspend": true}}'
evidence:
  run: kubectl get cronjob __JOB__ -n __NS__
  pattern: ' True '
investigation: |
  # Look at the CronJob
  # The Job itself works, but a suspended CronJob creates none.
  kubectl get cronjob __JOB__ -n __NS__
  #> (SCHEDULE|SUSPEND)
repair: |
  # Resume the CronJob
  kubectl patch cronjob __JOB__ -n __NS__ -p '{"spec": {"suspend": false}}'
candidates:
  delete-field:
    right: A CronJob is not suspended by default.
explanation: >-
  A suspended CronJob creates no Jobs and reports no error.
