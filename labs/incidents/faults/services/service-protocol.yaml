# yaml-language-server: $schema=../../fault.schema.json
id: service-protocol
layer: services
skills: [service-failures, services]
title: A Service uses UDP for a TCP application
symptom: outage
observed: {as: http-status, subject: 504}
changes: [service]
inject:
  - |
    kubectl patch service __BACK__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/protocol", "value": "UDP"}]'
evidence:
  run: kubectl get service __BACK__ -n __NS__
  pattern: /UDP
repair: |
  kubectl patch service __BACK__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/ports/0/protocol", "value": "TCP"}]'
candidates:
  delete-field:
    right: The default protocol is TCP.
explanation: >-
  kube-proxy forwards only the protocol that the Service declares, so TCP connections to `__BACK__` never reach a Pod.
