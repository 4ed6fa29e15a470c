# yaml-language-server: $schema=../../fault.schema.json
id: service-port-name
layer: services
skills: [service-failures, services]
title: A Service refers to a port name that its Pods do not define
symptom: outage
observed: {as: failing-requests}
changes: [service]
inject:
  - |
    kubectl patch service __TIER__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": "web"}]'
evidence:
  run: kubectl describe service __TIER__ -n __NS__
  pattern: 'TargetPort: +web'
repair: |
  kubectl patch service __TIER__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": "http"}]'
explanation: >-
  The `targetPort` of `__TIER__` is `web`, but the container port is named `http`. A Pod without the named port
  provides no endpoint for it, although the selector matches.
