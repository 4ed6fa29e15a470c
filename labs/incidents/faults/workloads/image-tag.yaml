# yaml-language-server: $schema=../../fault.schema.json
id: image-tag
layer: workloads
skills: [pod-failures]
title: The image tag does not exist
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
passage: pods#if-an-image-cannot-be-pulled
changes: [deployment]
inject:
  - kubectl set image deployment __TIER__ -n __NS__ __TIER__=nginxinc/nginx-unprivileged:1.29-alpne
evidence:
  run: kubectl describe pods -n __NS__ -l app=__TIER__
  pattern: 'Reason: +(ImagePullBackOff|ErrImagePull)'
  isError: true
investigation: |
  # List the Pods
  # The new Pod of `__TIER__` cannot get its image.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> ImagePullBackOff|ErrImagePull

  # Describe the Pod
  # The tag does not exist.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E 'ImagePullBackOff|ErrImagePull' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> (Failed to pull image \S+) .*(not found)

  # Compare the last two revisions
  # The previous revision has a tag that works.
  kubectl rollout history deployment __TIER__ -n __NS__ --revision=1
  #> Image:.*unprivileged
  kubectl rollout history deployment __TIER__ -n __NS__ --revision=2
  #> Image:.*unprivileged
repair: |
  # Correct the tag
  kubectl set image deployment __TIER__ -n __NS__ __TIER__=nginxinc/nginx-unprivileged:1.29
also:
  - kubectl rollout undo deployment __TIER__ -n __NS__
explanation: >-
  The registry has no image with the tag `1.29-alpne`. The old Pods keep serving, because with up to 3 replicas, the
  default `maxUnavailable` of 25% rounds down to 0.
