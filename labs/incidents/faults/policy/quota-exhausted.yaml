# yaml-language-server: $schema=../../fault.schema.json
id: quota-exhausted
layer: policy
skills: [inspect-resources, resources]
title: A ResourceQuota leaves no room for the extra Pod of a rollout
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
passage: quotas#overview
changes: [deployment, job]
keep: [resourcequotas/pod-count]
inject:
  - kubectl create quota pod-count -n __NS__ --hard=pods=4
  - kubectl set env deployment __TIER__ -n __NS__ RELEASE=2
evidence:
  # If another fault evicts the old Pod, the rollout completes although the quota is still exhausted.
  run: |
    kubectl get deployment __TIER__ -n __NS__ -o jsonpath='{.status.conditions[?(@.type=="ReplicaFailure")].message}'
    kubectl run extra -n __NS__ --image=busybox:1.37 --dry-run=server 2>&1
  pattern: exceeded quota
  isError: true
investigation: |
  # Look at the ReplicaSets
  # The new one has no Pods, so it cannot create them.
  kubectl get replicasets -n __NS__ -l app=__TIER__

  # Read the last warning of the ReplicaSet
  # This rollout starts a new Pod before it stops an old one.
  kubectl events -n __NS__ --types=Warning | grep ReplicaSet | tail -1
  #> exceeded quota

  # Look at the quota
  kubectl get quota pod-count -n __NS__
repair: |
  # Raise the quota
  # The restart skips the delay before the ReplicaSet tries again.
  kubectl patch quota pod-count -n __NS__ -p '{"spec": {"hard": {"pods": "10"}}}'
  kubectl rollout restart deployment __TIER__ -n __NS__
explanation: >-
  With up to 3 replicas, a default rollout creates a new Pod before it removes an old one, and Jobs need Pods too. The
  quota must allow for these in addition to the running replicas.
