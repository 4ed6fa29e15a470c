# yaml-language-server: $schema=../../fault.schema.json
id: requests-too-large
layer: scheduler
skills: [pod-failures, resources]
title: The resource requests of a Pod fit on no node
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
passage: resources#overview
changes: [deployment]
inject:
  - kubectl set resources deployment __TIER__ -n __NS__ -c __TIER__ --requests=cpu=20
evidence:
  run: kubectl get pods -n __NS__ -l app=__TIER__ -o jsonpath='{..conditions[*].message}'
  pattern: Insufficient cpu
  isError: true
investigation: |
  # List the Pods
  # The new Pod of `__TIER__` is Pending.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Pending

  # Describe the Pod
  # `cpu: 20` requests 20 CPUs, which no node has.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E 'Pending' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> Insufficient cpu|cpu: +20$
repair: |
  # Request 20 millicores
  kubectl set resources deployment __TIER__ -n __NS__ -c __TIER__ --requests=cpu=20m
candidates:
  delete-field:
    wrong: Without a request, no CPU is reserved for the container.
explanation: >-
  The container requests 20 CPUs instead of 20 millicores (`20m`). The scheduler compares requests, not actual usage,
  with what each node has left.
