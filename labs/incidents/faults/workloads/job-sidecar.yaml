# yaml-language-server: $schema=../../fault.schema.json
id: job-sidecar
layer: workloads
skills: [pod-failures, jobs, pods]
title: A second container keeps a Job from completing
symptom: job
observed: {as: job-incomplete}
passage: sidecars#overview
changes: [job]
mayChange:
  - {object: CronJob __JOB__, field: ^command of container log-agent, to: while|until}
  - {object: CronJob __JOB__, field: ^command of container __JOB__, to: 'psql.*select version|curl.*http://__STORE__'}
mustKeep:
  - {object: CronJob __JOB__, field: '^(command of )?container log-agent'}
inject:
  - |
    kubectl patch cronjob __JOB__ -n __NS__ --type=json \
      -p '[{"op": "add", "path": "/spec/jobTemplate/spec/template/spec/containers/-", "value": {"name": "log-agent", "image": "busybox:1.37",
        "command": ["sleep", "infinity"], "resources": {"requests": {"memory": "16Mi"}}}}]'
evidence:
  run: kubectl get cronjob __JOB__ -n __NS__ -o jsonpath='{..containers[*].name}'
  pattern: log-agent
investigation: |
  # Look at the containers of its Pod
  # The work is done, but `log-agent` keeps running. A Job completes only when all regular containers have exited.
  kubectl get pods -n __NS__ -l job-name=trial
  kubectl describe pods -n __NS__ -l job-name=trial
  #> ^  (?:__JOB__|log-agent):$|^    State:
repair: |
  # Turn log-agent into a sidecar
  # An init container with `restartPolicy: Always` is stopped after the main container. Delete the Jobs that hang.
  kubectl patch cronjob __JOB__ -n __NS__ --type=json \
    -p '[{"op": "add", "path": "/spec/jobTemplate/spec/template/spec/containers/1/restartPolicy", "value": "Always"},
      {"op": "add", "path": "/spec/jobTemplate/spec/template/spec/initContainers", "value": []},
      {"op": "move", "from": "/spec/jobTemplate/spec/template/spec/containers/1",
       "path": "/spec/jobTemplate/spec/template/spec/initContainers/0"}]'
  kubectl delete jobs -n __NS__ -l app=__JOB__
candidates:
  delete-addition:
    wrong: The Job loses its log agent, which can run as a sidecar.
explanation: >-
  A Job completes only when all of its containers have exited, and `log-agent` never does. As a sidecar, which is an
  init container with `restartPolicy: Always`, it is stopped when the main container exits.
