# yaml-language-server: $schema=../../fault.schema.json
id: configmap-volume
layer: storage
skills: [pod-failures, volumes, configmaps]
title: A volume refers to a ConfigMap that does not exist
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: configmaps#use-a-configmap-in-a-pod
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
  isError: true
investigation: |
  # List the Pods
  # `__TIER__` does not start.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> ContainerCreating|Init:

  # Describe the Pod
  # A volume names a ConfigMap that does not exist.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E 'ContainerCreating|Init:' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> configmap "\S+" not found
  kubectl get configmaps -n __NS__
repair: |
  # Use the existing ConfigMap
  kubectl patch deployment __TIER__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"volumes": [{"name": "config", "configMap": {"name": "__TIER__-config"}}]}}}}'
also:
  - |
    kubectl get configmap __TIER__-config -n __NS__ -o yaml | sed 's/name: __TIER__-config$/name: __TIER__-conf/' | kubectl create -f -
    sleep 130
explanation: >-
  The Pods stay in `ContainerCreating` or `Init`, because the kubelet starts no container until every volume is
  mounted. The ConfigMap is named `__TIER__-config`.
