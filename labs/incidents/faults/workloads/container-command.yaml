# yaml-language-server: $schema=../../fault.schema.json
id: container-command
layer: workloads
skills: [pod-failures]
title: The command of a container does not exist in its image
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: pod-spec#overview
changes: [deployment]
mayChange:
  - {object: Deployment __TIER__, field: ^command of container __TIER__, to: docker-entrypoint}
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__TIER__ -o name)
    kubectl patch deployment __TIER__ -n __NS__ --type=json \
      -p '[{"op": "add", "path": "/spec/template/spec/containers/0/command", "value": ["/entrypoint.sh"]}]'
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl describe pods -n __NS__ -l app=__TIER__
  pattern: 'Reason: +StartError'
  isError: true
investigation: |
  # List the Pods
  # `__TIER__` is crashing.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> CrashLoopBackOff|Error

  # Describe the Pod
  # The command does not exist in the image.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E 'CrashLoopBackOff|Error' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> (exec: "/entrypoint.sh": stat .*? directory)
repair: |
  # Remove the command
  # The container then runs the entrypoint of its image.
  kubectl patch deployment __TIER__ -n __NS__ --type=json \
    -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/command"}]'
explanation: >-
  `command` replaces the entrypoint of the image. The runtime cannot find the file, so the container never runs and
  has no logs. The error is in its last state.
