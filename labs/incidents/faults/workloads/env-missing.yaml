# yaml-language-server: $schema=../../fault.schema.json
id: env-missing
layer: workloads
skills: [pod-failures, container-logs]
title: A required environment variable is not set
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: secrets#use-a-secret-in-a-pod
changes: [deployment]
mayChange:
  - {object: Deployment __TIER__, field: ^envFrom, to: secretRef}
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__TIER__ -o name)
    kubectl set env deployment __TIER__ -n __NS__ API_TOKEN-
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl logs -n __NS__ -l app=__TIER__ --tail=5
  pattern: unknown ".*" variable
  isError: true
investigation: |
  # List the Pods
  # `__TIER__` is crashing.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> CrashLoopBackOff|Error

  # Read its log
  # The configuration uses `API_TOKEN`, which is not set.
  kubectl logs deployment/__TIER__ -n __NS__ -c __TIER__ --tail=10 2>&1
  #> unknown ".*" variable

  # See how the other tier gets the token
  kubectl describe deployments -n __NS__
  #> ^Name:|API_TOKEN
repair: |
  # Add the variable from the same Secret
  kubectl patch deployment __TIER__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"containers": [{"name": "__TIER__", "env": [{"name": "API_TOKEN", "valueFrom": {"secretKeyRef": {"name": "__BACK__-token", "key": "token"}}}]}]}}}}'
explanation: >-
  The configuration template uses `API_TOKEN`, so nginx exits without it. The other tier shows where the value comes
  from: the Secret `__BACK__-token`.
