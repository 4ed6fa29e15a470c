# yaml-language-server: $schema=../../fault.schema.json
id: memory-limit
layer: workloads
skills: [pod-failures, resources]
title: The memory limit is too low for the container
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: resources#overview
changes: [deployment]
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__TIER__ -o name)
    kubectl set resources deployment __TIER__ -n __NS__ -c __TIER__ --requests=memory=2Mi --limits=memory=2Mi
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl describe pods -n __NS__ -l app=__TIER__
  pattern: OOMKilled|OOM-killed
  isError: true
investigation: |
  # List the Pods
  # `__TIER__` is crashing.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> CrashLoopBackOff|OOMKilled|Error

  # Describe the Pod
  # The container exceeds its memory limit.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E 'CrashLoopBackOff|OOMKilled|Error' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> OOMKilled|OOM-killed|memory: +2Mi|^ +(?:Last State|Limits|Requests):
repair: |
  # Give the container enough memory
  # nginx needs a few MiB, so these values leave a margin.
  kubectl set resources deployment __TIER__ -n __NS__ -c __TIER__ --requests=memory=32Mi --limits=memory=64Mi
candidates:
  delete-field:
    wrong: A container without a limit can use all memory of its node.
explanation: >-
  The kernel kills the container as soon as it exceeds 2Mi, so the logs show no error. Raise the limit instead of
  removing it. On a real node, a limit this low can already kill the Pod's sandbox. The Pod then stays in
  `ContainerCreating`, and its Events report `container init was OOM-killed`.
