# yaml-language-server: $schema=../../fault.schema.json
id: service-port
layer: services
skills: [service-failures, services]
title: A Service listens on a different port than its clients use
symptom: outage
observed: {as: http-status, subject: 504}
passage: services#overview
changes: [service]
mayChange:
  - {object: Deployment __FRONT__, field: ^directive (proxy_pass|set), to: '(\$backend|HOST\}):8080'}
inject:
  - |
    kubectl patch service __BACK__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/port", "value": 8080}]'
evidence:
  run: kubectl get service __BACK__ -n __NS__
  pattern: 8080/TCP
trace: |
  # Read the log of __FRONT__
  # It resolves the name of its backend, but cannot connect.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> (?:timed out|failed).* while connecting to upstream
investigation: |
  # Compare the Service with the request
  # `__FRONT__` calls its backend on the default HTTP port, 80.
  kubectl get service __BACK__ -n __NS__
repair: |
  # Offer port 80
  # The target port stays as it is.
  kubectl patch service __BACK__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/ports/0/port", "value": 80}]'
explanation: >-
  `__FRONT__` connects to port 80, as its log shows, but the Service `__BACK__` exposes only 8080. No rule matches the
  connection, so it times out.
