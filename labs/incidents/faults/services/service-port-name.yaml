# yaml-language-server: $schema=../../fault.schema.json
id: service-port-name
layer: services
skills: [service-failures, services]
title: A Service refers to a port name that its Pods do not define
symptom: outage
observed: {as: failing-requests}
passage: services#overview
changes: [service]
inject:
  - |
    kubectl patch service __TIER__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": "web"}]'
evidence:
  run: kubectl describe service __TIER__ -n __NS__
  pattern: 'TargetPort: +web'
  unless:
    run: kubectl get deployment __TIER__ -n __NS__ -o jsonpath='{..ports[*].name}'
    pattern: \bweb\b
investigation: |
  # Look at the endpoints of the Services
  # The slice of `__TIER__` has no port.
  kubectl get endpointslices -n __NS__
  #> (PORTS|ENDPOINTS)

  # Compare the target port with the container's port
  # The target port names a port that the container does not have.
  kubectl describe service __TIER__ -n __NS__
  #> TargetPort
  kubectl describe deployment __TIER__ -n __NS__
  #> ^ +Port: +8080
repair: |
  # Use the name that the container defines
  kubectl patch service __TIER__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": "http"}]'
explanation: >-
  The `targetPort` of `__TIER__` is `web`, but the container port is named `http`. A Pod without the named port
  provides no endpoint for it, although the selector matches.
