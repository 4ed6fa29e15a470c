# yaml-language-server: $schema=../../fault.schema.json
id: scheduler-name
layer: scheduler
skills: [pod-failures, pod-placement]
title: A Pod names a scheduler that is not running
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: pods#if-a-pod-stays-pending
changes: [deployment]
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__TIER__ -o name)
    kubectl patch deployment __TIER__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"schedulerName": "batch-scheduler"}}}}'
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl get pods -n __NS__ -o custom-columns=NAME:.metadata.name,SCHEDULER:.spec.schedulerName
  pattern: batch-scheduler
investigation: |
  # List the Pods
  # `__TIER__` has no scheduled Pod.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Pending

  # Describe the Pod
  # There are no Events, so no scheduler has looked at the Pod.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E 'Pending' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> ^Events:

  # Check which scheduler is responsible
  # The cluster runs only the default scheduler.
  kubectl get deployment __TIER__ -n __NS__ -o yaml | grep ' schedulerName'
  kubectl get pods -A -o name | grep scheduler
repair: |
  # Use the default scheduler
  kubectl patch deployment __TIER__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"schedulerName": "default-scheduler"}}}}'
candidates:
  delete-field:
    right: The default is the scheduler that runs.
explanation: >-
  The Pods are Pending without any Events, which means that no scheduler has considered them. The default scheduler
  ignores Pods that name another one.
