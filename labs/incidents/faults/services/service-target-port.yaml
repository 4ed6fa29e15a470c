# yaml-language-server: $schema=../../fault.schema.json
id: service-target-port
layer: services
skills: [service-failures, services]
title: A Service forwards to a port on which nothing listens
symptom: outage
observed: {as: failing-requests}
passage: services#overview
changes: [service]
inject:
  - |
    kubectl patch service __TIER__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 80}]'
evidence:
  run: kubectl describe service __TIER__ -n __NS__
  pattern: 'TargetPort: +80/'
investigation: |
  # Look at the endpoints of the Services
  # The slice of `__TIER__` has port 80, which is its Service's target port.
  kubectl get endpointslices -n __NS__
  #> (PORTS|ENDPOINTS)

  # Compare the target port with the container's port
  # The Service forwards to a port on which the container does not listen.
  kubectl describe service __TIER__ -n __NS__
  #> TargetPort
  kubectl describe deployment __TIER__ -n __NS__
  #> ^ +Port: +8080
repair: |
  # Forward to the port of the container
  kubectl patch service __TIER__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": "http"}]'
also:
  - |
    kubectl patch service __TIER__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 8080}]'
explanation: >-
  The Service `__TIER__` has endpoints, but on port 80, whereas the containers listen on 8080. `port` is where clients
  connect, and `targetPort` must be the port of the container.
