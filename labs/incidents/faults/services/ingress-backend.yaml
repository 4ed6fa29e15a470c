# yaml-language-server: $schema=../../fault.schema.json
id: ingress-backend
layer: services
skills: [service-failures, ingress]
title: An Ingress refers to a port that its Service does not have
symptom: outage
observed: {as: http-status, subject: 503}
passage: ingress#overview
needs: [ingress]
inject:
  - |
    kubectl patch ingress __FRONT__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/rules/0/http/paths/0/backend/service/port/number", "value": 8443}]'
evidence:
  run: kubectl describe ingress __FRONT__ -n __NS__
  pattern: __FRONT__:8443
  unless:
    run: kubectl get service __FRONT__ -n __NS__
    pattern: \b8443[/:]
investigation: |
  # Compare the Ingress with its Service
  # The backend has no endpoints, because the Service has no port 8443.
  kubectl describe ingress __FRONT__ -n __NS__
  #> __FRONT__:8443
  kubectl get service __FRONT__ -n __NS__
  #> (PORT)
repair: |
  # Use the port of the Service
  kubectl patch ingress __FRONT__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/rules/0/http/paths/0/backend/service/port/number", "value": 80}]'
explanation: >-
  The rule matches, but the Service has no port 8443, so the controller has no endpoints and responds with 503.
