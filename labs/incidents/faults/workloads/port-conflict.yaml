# yaml-language-server: $schema=../../fault.schema.json
id: port-conflict
layer: workloads
skills: [pod-failures, pod-connectivity]
title: Two containers in a Pod listen on the same port
symptom: rollout
observed: {as: rollout-stuck, subject: __TIER__}
passage: pod-connectivity#common-mistakes
changes: [deployment]
mayChange:
  - {object: Deployment __TIER__, field: ^command of container status, to: -text}
inject:
  - |
    kubectl patch deployment __TIER__ -n __NS__ --type=json \
      -p '[{"op": "add", "path": "/spec/template/spec/containers/-", "value": {"name": "status", "image": "hashicorp/http-echo:1.0",
        "args": ["-listen=:8080", "-text=up"], "resources": {"requests": {"memory": "16Mi"}}}}]'
evidence:
  run: kubectl logs -n __NS__ -l app=__TIER__ --all-containers --tail=5
  pattern: '[Aa]ddress already in use'
  isError: true
investigation: |
  # List the Pods
  # The new Pod of `__TIER__` has a second container, and one of them fails.
  kubectl get pods -n __NS__
  #> (READY|STATUS)
  #> 1/2|0/2

  # Read the logs of all containers
  # The containers of a Pod share their ports.
  kubectl logs -n __NS__ -l app=__TIER__ --all-containers --tail=5
  #> [Aa]ddress already in use
  kubectl describe deployment __TIER__ -n __NS__
  #> ^  +Port: +8080|-listen
repair: |
  # Move the second container to a free port
  # The Service sends requests to port 8080, so the application keeps it.
  kubectl patch deployment __TIER__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/containers/1/args/0", "value": "-listen=:9090"}]'
explanation: >-
  The containers of a Pod share one network namespace, so only one of them can bind port 8080.
