# yaml-language-server: $schema=../../fault.schema.json
id: quota-requires-limits
layer: policy
skills: [inspect-resources, resources]
title: A ResourceQuota requires a CPU limit that the Pods do not set
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: quotas#overview
changes: [deployment, job]
keep: [resourcequotas/cpu]
inject:
  - kubectl create quota cpu -n __NS__ --hard=limits.cpu=4
  - kubectl delete pods -n __NS__ -l app=__TIER__ --wait=false
evidence:
  run: kubectl get deployment __TIER__ -n __NS__ -o jsonpath='{.status.conditions[?(@.type=="ReplicaFailure")].message}'
  pattern: must specify limits.cpu
  isError: true
investigation: |
  # List the Deployments
  # `__TIER__` has no Pods at all, so its ReplicaSet cannot create them.
  kubectl get deployments -n __NS__

  # Read the last warning of the ReplicaSet
  # A quota on `limits.cpu` admits only containers that have a CPU limit.
  kubectl events -n __NS__ --types=Warning | grep ReplicaSet | tail -1
  #> must specify limits.cpu
repair: |
  # Give all containers a default limit
  # A LimitRange also covers the other workloads, whose next Pods would fail too. To find an example, search
  # kubernetes.io for "limit range".
  kubectl create -f - <<'EOF'
  apiVersion: v1
  kind: LimitRange
  metadata:
    name: cpu
    namespace: __NS__
  spec:
    limits:
    - type: Container
      default:
        cpu: 200m
  EOF
  kubectl rollout restart deployment __TIER__ -n __NS__
explanation: >-
  If a quota covers `limits.cpu`, every new container must have that limit. A LimitRange supplies a default for every
  new Pod in the namespace, including those of workloads that are restarted later.
