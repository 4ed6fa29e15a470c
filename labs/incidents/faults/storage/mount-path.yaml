# yaml-language-server: $schema=../../fault.schema.json
id: mount-path
layer: storage
skills: [pod-failures, volumes]
title: A volume is mounted at the wrong path
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
changes: [deployment]
inject:
  - |
    kubectl patch deployment __TIER__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/volumeMounts/0/mountPath", "value": "/etc/nginx/template"}]'
evidence:
  run: kubectl describe pods -n __NS__ -l app=__TIER__ | grep /etc/nginx
  pattern: /etc/nginx/template from
repair: |
  kubectl patch deployment __TIER__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/volumeMounts/0/mountPath", "value": "/etc/nginx/templates"}]'
explanation: >-
  nginx starts with its default configuration, which has no `/healthz`, so the probes get a 404 response. The old Pods
  show that the image reads its templates from `/etc/nginx/templates`.
