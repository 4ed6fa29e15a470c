# yaml-language-server: $schema=../../fault.schema.json
id: configmap-volume
layer: storage
skills: [pod-failures, volumes, configmaps]
title: A volume refers to a ConfigMap that does not exist
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
changes: [deployment]
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__TIER__ -o name)
    kubectl patch deployment __TIER__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"volumes": [{"name": "config", "configMap": {"name": "__TIER__-conf"}}]}}}}'
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl describe pods -n __NS__ -l app=__TIER__ --show-events=true
  pattern: FailedMount
repair: |
  kubectl patch deployment __TIER__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"volumes": [{"name": "config", "configMap": {"name": "__TIER__-config"}}]}}}}'
explanation: >-
  The Pods stay in `ContainerCreating` or `Init`, because the kubelet starts no container until every volume is
  mounted. The ConfigMap is named `__TIER__-config`.
