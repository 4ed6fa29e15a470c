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
  run: kubectl describe pods -n __NS__ -l app=__TIER__ --show-events=true
  pattern: OOM-killed
  isError: true
investigation: |
  # List the Pods
  # `__TIER__` does not start.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> ContainerCreating|Init:

  # Describe the Pod
  # The container runtime exceeds the memory limit while it creates the Pod's sandbox.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E 'ContainerCreating|Init:' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> container init was OOM-killed \(memory limit too low\?\)|memory: +2Mi|^ +(?:Limits|Requests):
repair: |
  # Give the container enough memory
  # nginx needs a few MiB, so these values leave a margin.
  kubectl set resources deployment __TIER__ -n __NS__ -c __TIER__ --requests=memory=32Mi --limits=memory=64Mi
candidates:
  delete-field:
    wrong: A container without a limit can use all memory of its node.
explanation: >-
  With a limit of 2Mi, the kernel kills the container runtime while it creates the Pod's sandbox. The Pod stays in
  `ContainerCreating` and has no logs, so only its Events show the cause. Raise the limit instead of removing it.
