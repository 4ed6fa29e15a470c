# yaml-language-server: $schema=../../fault.schema.json
id: readiness-port
layer: workloads
skills: [pod-failures, probes]
title: The readiness probe checks the wrong port
symptom: outage
observed: {as: no-ready-pods, subject: __TIER__}
passage: probes#overview
changes: [deployment]
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__TIER__ -o name)
    kubectl patch deployment __TIER__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe/httpGet/port", "value": 8081}]'
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl describe pods -n __NS__ -l app=__TIER__ | grep Readiness
  pattern: http-get http://:8081
investigation: |
  # List the Pods
  # `__TIER__` runs, but is not ready.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> 0/1 +Running

  # Describe the Pod
  # The probe uses another port than the container.
  pod=$(kubectl get pods -n __NS__ -l app=__TIER__ | grep -E '0/1 +Running' | tail -1 | cut -d ' ' -f 1)
  kubectl describe pod $pod -n __NS__
  #> Readiness probe failed|(Readiness: +http-get \S+)|^ +Port: +8080
repair: |
  # Probe the port of the container
  kubectl patch deployment __TIER__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe/httpGet/port", "value": "http"}]'
wrong:
  - |
    kubectl patch deployment __TIER__ -n __NS__ --type=json \
      -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/readinessProbe"}]'
explanation: >-
  The containers run, but they never become ready, so the Service has no ready endpoints. They listen on 8080, not on
  8081.
