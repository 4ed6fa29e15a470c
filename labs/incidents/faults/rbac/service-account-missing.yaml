# yaml-language-server: $schema=../../fault.schema.json
id: service-account-missing
layer: rbac
skills: [inspect-resources, service-accounts]
title: The ServiceAccount of a Deployment does not exist
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
passage: service-accounts#common-mistakes
changes: [deployment]
inject:
  - |
    kubectl patch deployment __TIER__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"serviceAccountName": "__TIER__"}}}}'
evidence:
  run: kubectl get deployment __TIER__ -n __NS__ -o jsonpath='{.status.conditions[?(@.type=="ReplicaFailure")].message}'
  pattern: serviceaccount "__TIER__" not found
  isError: true
investigation: |
  # Look at the ReplicaSets
  # The new one has no Pods, so it cannot create them.
  kubectl get replicasets -n __NS__ -l app=__TIER__

  # Read the last warning of the ReplicaSet
  # The Pod template names a ServiceAccount that does not exist.
  kubectl events -n __NS__ --types=Warning | grep ReplicaSet | tail -1
  #> serviceaccount "__TIER__" not found
repair: |
  # Create the ServiceAccount
  # The restart skips the delay before the ReplicaSet tries again.
  kubectl create serviceaccount __TIER__ -n __NS__
  kubectl rollout restart deployment __TIER__ -n __NS__
explanation: >-
  Admission rejects a Pod whose ServiceAccount is missing, so there is no failing Pod to inspect. The error is on the
  ReplicaSet and the Deployment.
