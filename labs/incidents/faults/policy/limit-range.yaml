# yaml-language-server: $schema=../../fault.schema.json
id: limit-range
layer: policy
skills: [inspect-resources, resources]
title: The default limit of a LimitRange is lower than the requests of the Pods
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: quotas#overview
changes: [deployment]
keep: [limitranges/cpu]
inject:
  - |
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: LimitRange
    metadata: {name: cpu, namespace: __NS__}
    spec:
      limits:
        - type: Container
          default: {cpu: 10m}
    EOF
  - kubectl delete pods -n __NS__ -l app=__TIER__ --wait=false
evidence:
  run: kubectl get deployment __TIER__ -n __NS__ -o jsonpath='{.status.conditions[?(@.type=="ReplicaFailure")].message}'
  pattern: must be less than or equal to cpu limit
  isError: true
investigation: |
  # List the Deployments
  # `__TIER__` has no Pods at all, so its ReplicaSet cannot create them.
  kubectl get deployments -n __NS__

  # Read the last warning of the ReplicaSet
  # The Pod template has no CPU limit, so it comes from somewhere else.
  kubectl events -n __NS__ --types=Warning | grep ReplicaSet | tail -1
  #> must be less than or equal to cpu limit

  # Look at the LimitRanges
  # The default limit is lower than the request of the Pods.
  kubectl describe limitranges -n __NS__
  #> ^Name:|Default Limit|Container
repair: |
  # Raise the default limit
  # The restart skips the delay before the ReplicaSet tries again.
  kubectl patch limitrange cpu -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/limits/0/default/cpu", "value": "200m"}]'
  kubectl rollout restart deployment __TIER__ -n __NS__
explanation: >-
  The containers request `20m` and set no CPU limit, so they get the default of `10m`. A Pod whose request exceeds its
  limit is invalid.
