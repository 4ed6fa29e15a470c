# yaml-language-server: $schema=../../fault.schema.json
id: image-pull-never
layer: workloads
skills: [pod-failures]
title: The pull policy forbids pulling an image that is not on the node
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
passage: pods#if-an-image-cannot-be-pulled
changes: [deployment]
inject:
  - |
    kubectl patch deployment __TIER__ -n __NS__ \
      -p '{"spec": {"template": {"spec": {"containers": [{"name": "__TIER__", "image": "nginxinc/nginx-unprivileged:1.28", "imagePullPolicy": "Never"}]}}}}'
evidence:
  run: kubectl get pods -n __NS__ -l app=__TIER__
  pattern: ErrImageNeverPull
  isError: true
investigation: |
  # List the Pods
  # The new Pod of `__TIER__` cannot get its image.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> ErrImageNeverPull

  # Describe the Pod
  # The new version is not on the node, and the policy forbids pulling it.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E 'ErrImageNeverPull' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> pull policy of Never
repair: |
  # Allow the kubelet to pull the image
  kubectl patch deployment __TIER__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/imagePullPolicy", "value": "IfNotPresent"}]'
explanation: >-
  With `imagePullPolicy: Never`, the kubelet uses only images that the node already has.
