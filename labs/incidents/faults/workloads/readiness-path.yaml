# yaml-language-server: $schema=../../fault.schema.json
id: readiness-path
layer: workloads
skills: [pod-failures, probes]
title: The readiness probe requests a path that requires authentication
symptom: rollout
observed: {as: rollout-stuck, subject: __BACK__}
changes: [deployment]
mayChange:
  - {object: Deployment __BACK__, field: '^directive .* location .*(ready|healthz)'}
inject:
  - |
    kubectl patch deployment __BACK__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe/httpGet/path", "value": "/ready"}]'
evidence:
  run: kubectl describe pods -n __NS__ -l app=__BACK__ | grep Readiness
  pattern: /ready 
repair: |
  kubectl patch deployment __BACK__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe/httpGet/path", "value": "/healthz"}]'
explanation: >-
  The probe gets a 401 response, so the new Pod never becomes ready. The ConfigMap `__BACK__-config` shows that the
  health endpoint is `/healthz`.
