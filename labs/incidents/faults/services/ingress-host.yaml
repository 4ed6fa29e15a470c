# yaml-language-server: $schema=../../fault.schema.json
id: ingress-host
layer: services
skills: [service-failures, ingress]
title: An Ingress rule has the wrong host name
symptom: outage
observed: {as: http-status, subject: 404}
passage: ingress#overview
needs: [ingress]
inject:
  - |
    kubectl patch ingress __FRONT__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/rules/0/host", "value": "__NS__.example.org"}]'
evidence:
  run: kubectl get ingress -n __NS__
  pattern: example\.org
investigation: |
  # Compare the rule with the request
  # A 404 from the controller means that it has no rule for the request, which is for `__NS__.example.com`.
  kubectl get ingress -n __NS__
repair: |
  # Correct the host
  kubectl patch ingress __FRONT__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/rules/0/host", "value": "__NS__.example.com"}]'
candidates:
  delete-field:
    wrong: The rule then matches every host name.
explanation: >-
  No rule matches the `Host` header of the request, so the default backend of the controller responds with 404.
