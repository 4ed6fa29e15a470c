# yaml-language-server: $schema=../../fault.schema.json
id: scheduling-gate
layer: scheduler
skills: [pod-failures, pod-placement]
title: A scheduling gate holds back new Pods
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
passage: pods#if-a-pod-stays-pending
changes: [deployment]
inject:
  - |
    kubectl patch deployment __TIER__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"schedulingGates": [{"name": "example.com/approval"}]}}}}'
evidence:
  run: kubectl get pods -n __NS__
  pattern: SchedulingGated
investigation: |
  # List the Pods
  # The scheduler ignores a Pod until all its gates are removed.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> SchedulingGated

  # Find the gate
  # No controller in this cluster removes it.
  kubectl get deployment __TIER__ -n __NS__ -o yaml | grep -A 1 ' schedulingGates'
repair: |
  # Remove the gate from the Pod template
  kubectl patch deployment __TIER__ -n __NS__ --type=json \
    -p '[{"op": "remove", "path": "/spec/template/spec/schedulingGates"}]'
explanation: >-
  The scheduler ignores a Pod until its gates are removed, and no controller in this cluster removes this one.
