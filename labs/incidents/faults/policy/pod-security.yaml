# yaml-language-server: $schema=../../fault.schema.json
id: pod-security
layer: policy
skills: [inspect-resources, pod-security]
title: A Pod template violates the Pod Security Standard of its namespace
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
passage: pod-security#a-pod-that-meets-the-restricted-standard
needs: [pod-security]
changes: [deployment]
mayChange:
  - {object: Deployment __TIER__, field: ^securityContext.capabilities}
inject:
  - |
    kubectl patch deployment __TIER__ -n __NS__ --type=json \
      -p '[{"op": "add", "path": "/spec/template/spec/containers/0/securityContext", "value": {"capabilities": {"add": ["NET_ADMIN"]}}}]'
evidence:
  run: kubectl get deployment __TIER__ -n __NS__ -o jsonpath='{.status.conditions[?(@.type=="ReplicaFailure")].message}'
  pattern: violates PodSecurity
  isError: true
investigation: |
  # Look at the ReplicaSets
  # The new one has no Pods, so it cannot create them.
  kubectl get replicasets -n __NS__ -l app=__TIER__

  # Read the last warning of the ReplicaSet
  # The namespace enforces the baseline standard, which forbids this capability.
  kubectl events -n __NS__ --types=Warning | grep ReplicaSet | tail -1
  #> violates PodSecurity.*?capabilities
repair: |
  # Remove the capability
  # The running Pods work without it. Do not lower the standard of the namespace.
  kubectl patch deployment __TIER__ -n __NS__ --type=json \
    -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/securityContext"}]'
wrong:
  - |
    kubectl label namespace __NS__ pod-security.kubernetes.io/enforce-
    kubectl rollout restart deployment __TIER__ -n __NS__
explanation: >-
  The namespace enforces the `baseline` standard, which forbids adding `NET_ADMIN`. nginx does not need that
  capability, so remove it instead of relaxing the namespace.
