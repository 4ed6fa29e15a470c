# yaml-language-server: $schema=../../fault.schema.json
id: ingress-class
layer: services
skills: [service-failures, ingress]
title: An Ingress refers to an IngressClass that does not exist
symptom: outage
observed: {as: http-status, subject: 404}
needs: [ingress]
inject:
  - |-
    kubectl patch ingress __FRONT__ -n __NS__ -p '{"spec": {"ingressClassName": "nginx"}}'
evidence:
  run: kubectl get ingress,ingressclass -n __NS__
  pattern: /__FRONT__ +nginx
repair: |
  kubectl patch ingress __FRONT__ -n __NS__ -p '{"spec": {"ingressClassName": "edge"}}'
explanation: >-
  The controller serves only the class `edge`. It ignores the Ingress, so its default backend responds with 404.
