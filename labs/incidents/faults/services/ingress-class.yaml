# yaml-language-server: $schema=../../fault.schema.json
id: ingress-class
layer: services
skills: [service-failures, ingress]
title: An Ingress refers to an IngressClass that does not exist
symptom: outage
observed: {as: http-status, subject: 404}
passage: ingress#overview
needs: [ingress]
inject:
  - |-
    kubectl patch ingress __FRONT__ -n __NS__ -p '{"spec": {"ingressClassName": "nginx"}}'
evidence:
  run: kubectl get ingress,ingressclass -n __NS__
  pattern: /__FRONT__ +nginx
  unless:
    run: kubectl get ingressclass nginx -o name
    pattern: ^ingressclass
investigation: |
  # Compare the Ingress with the classes that exist
  # A 404 from the controller means that it has no rule for the request. It serves only its own class.
  kubectl get ingress -n __NS__
  kubectl get ingressclasses
repair: |
  # Use the existing class
  kubectl patch ingress __FRONT__ -n __NS__ -p '{"spec": {"ingressClassName": "edge"}}'
explanation: >-
  The controller serves only the class `edge`. It ignores the Ingress, so its default backend responds with 404.
