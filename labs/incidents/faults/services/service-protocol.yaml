# yaml-language-server: $schema=../../fault.schema.json
id: service-protocol
layer: services
skills: [service-failures, services]
title: A Service uses UDP for a TCP application
symptom: outage
observed: {as: http-status, subject: 504}
passage: services#overview
changes: [service]
inject:
  - |
    kubectl patch service __BACK__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/protocol", "value": "UDP"}]'
evidence:
  run: kubectl get service __BACK__ -n __NS__
  pattern: /UDP
trace: |
  # Read the log of __FRONT__
  # It resolves the name of its backend, but cannot connect.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> (?:timed out|failed).* while connecting to upstream
investigation: |
  # Compare the Service with the request
  # HTTP uses TCP.
  kubectl get service __BACK__ -n __NS__
repair: |
  # Correct the protocol
  kubectl patch service __BACK__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/ports/0/protocol", "value": "TCP"}]'
candidates:
  delete-field:
    right: The default protocol is TCP.
explanation: >-
  kube-proxy forwards only the protocol that the Service declares, so TCP connections to `__BACK__` never reach a Pod.
