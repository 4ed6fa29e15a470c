# yaml-language-server: $schema=../../fault.schema.json
id: env-missing
layer: workloads
skills: [pod-failures, container-logs]
title: A required environment variable is not set
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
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
repair: |
  kubectl patch deployment __TIER__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"containers": [{"name": "__TIER__", "env": [{"name": "API_TOKEN", "valueFrom": {"secretKeyRef": {"name": "__BACK__-token", "key": "token"}}}]}]}}}}'
explanation: >-
  The configuration template uses `API_TOKEN`, so nginx exits without it. The other tier shows where the value comes
  from: the Secret `__BACK__-token`.
