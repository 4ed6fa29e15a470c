# yaml-language-server: $schema=../../fault.schema.json
id: node-selector
layer: scheduler
skills: [pod-failures, pod-placement]
title: A node selector matches no node
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: node-affinity#overview
changes: [deployment]
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__TIER__ -o name)
    kubectl patch deployment __TIER__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/arch": "arm64"}}}}}'
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl get pods -n __NS__ -l app=__TIER__ -o jsonpath='{..conditions[*].message}'
  pattern: didn't match Pod's node affinity/selector
  isError: true
investigation: |
  # List the Pods
  # `__TIER__` has no scheduled Pod.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> Pending

  # Describe the Pod
  # No node matches its selector.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E 'Pending' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> didn't match Pod's node affinity/selector|(Node-Selectors: +\S+)
  kubectl get nodes -L kubernetes.io/arch
  #> (ARCH)
repair: |
  # Select the architecture of the nodes
  kubectl patch deployment __TIER__ -n __NS__ \
    -p '{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/arch": "amd64"}}}}}'
explanation: >-
  The Pods require `arm64` nodes, and `kubectl get nodes --show-labels` shows that every node is `amd64`.
