# yaml-language-server: $schema=../../fault.schema.json
id: node-port-changed
layer: services
skills: [service-failures, external-services]
title: A NodePort Service has a different port than its clients use
symptom: outage
observed: {as: no-response}
passage: services#nodeport-services
needs: [node-port]
changes: [service]
inject:
  - |
    kubectl patch service __FRONT__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/nodePort", "value": 31427}]'
evidence:
  run: kubectl get service __FRONT__ -n __NS__
  pattern: 80:31427
investigation: |
  # Compare the Service with the request
  # Clients use node port 30080.
  kubectl get service __FRONT__ -n __NS__
repair: |
  # Restore the node port
  kubectl patch service __FRONT__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/ports/0/nodePort", "value": 30080}]'
explanation: >-
  Clients connect to port 30080, but the Service has another node port. A Service that is created without `nodePort`
  gets a random one.
