# yaml-language-server: $schema=../../fault.schema.json
id: mount-path
layer: storage
skills: [pod-failures, volumes]
title: A volume is mounted at the wrong path
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
passage: volumes#overview
changes: [deployment]
inject:
  - |
    kubectl patch deployment __TIER__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/volumeMounts/0/mountPath", "value": "/etc/nginx/template"}]'
evidence:
  run: kubectl describe pods -n __NS__ -l app=__TIER__ | grep /etc/nginx
  pattern: /etc/nginx/template from
investigation: |
  # List the Pods
  # The new Pod of `__TIER__` is not ready.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> 0/1

  # Describe the Pod
  # nginx does not listen as the application's configuration says.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E '0/1' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> Readiness probe failed

  # Compare the last two revisions
  # The configuration is now mounted in a directory that the image does not read.
  kubectl rollout history deployment __TIER__ -n __NS__ --revision=1
  #> mountPath|/etc/nginx
  kubectl rollout history deployment __TIER__ -n __NS__ --revision=2
  #> mountPath|/etc/nginx
repair: |
  # Restore the mount path
  kubectl patch deployment __TIER__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/volumeMounts/0/mountPath", "value": "/etc/nginx/templates"}]'
explanation: >-
  nginx starts with its default configuration, which has no `/healthz`, so the probes get a 404 response. The old Pods
  show that the image reads its templates from `/etc/nginx/templates`.
