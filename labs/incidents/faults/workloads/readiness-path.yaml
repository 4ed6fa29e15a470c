# yaml-language-server: $schema=../../fault.schema.json
id: readiness-path
layer: workloads
skills: [pod-failures, probes]
title: The readiness probe requests a path that requires authentication
symptom: rollout
observed: {as: rollout-stuck, subject: __BACK__}
passage: probes#overview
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
  unless:
    run: kubectl rollout status deployment __BACK__ -n __NS__ --watch=false
    pattern: successfully
investigation: |
  # List the Pods
  # The new Pod of `__BACK__` runs, but is not ready.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> 0/1 +Running

  # Describe the Pod
  # The application requires a token for this path.
  pod=$(kubectl get pods -n __NS__ -l app=__BACK__ | grep -E '0/1 +Running' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> Readiness probe failed|(Readiness: +http-get \S+)
  kubectl get configmaps -n __NS__
  kubectl describe configmap __BACK__-config -n __NS__
  #> location
repair: |
  # Probe the health endpoint
  kubectl patch deployment __BACK__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe/httpGet/path", "value": "/healthz"}]'
explanation: >-
  The probe gets a 401 response, so the new Pod never becomes ready. The ConfigMap `__BACK__-config` shows that the
  health endpoint is `/healthz`.
