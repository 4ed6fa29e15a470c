# yaml-language-server: $schema=../../fault.schema.json
id: image-tag
layer: workloads
skills: [pod-failures]
title: The image tag does not exist
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
changes: [deployment]
inject:
  - kubectl set image deployment __TIER__ -n __NS__ __TIER__=nginxinc/nginx-unprivileged:1.29-alpne
evidence:
  run: kubectl describe pods -n __NS__ -l app=__TIER__
  pattern: 'Reason: +(ImagePullBackOff|ErrImagePull)'
repair: |
  kubectl set image deployment __TIER__ -n __NS__ __TIER__=nginxinc/nginx-unprivileged:1.29
also:
  - kubectl rollout undo deployment __TIER__ -n __NS__
explanation: >-
  The registry has no image with the tag `1.29-alpne`. The old Pods keep serving, because a rolling update removes
  them only when new Pods are ready.
