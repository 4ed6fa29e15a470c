# yaml-language-server: $schema=../../fault.schema.json
id: service-missing
layer: services
skills: [service-failures, services]
title: A Service does not exist
symptom: outage
observed: {as: http-status, subject: 502}
passage: services#overview
changes: [service]
inject:
  - kubectl delete service __BACK__ -n __NS__
evidence:
  run: kubectl get service __BACK__ -n __NS__
  pattern: NotFound
trace: |
  # Read the log of __FRONT__
  # It cannot resolve the name of its backend.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> could not be resolved|while resolving
investigation: |
  # List the Services, and find the port of the backend
  # `__BACK__` has no Service. `__FRONT__` calls it on the default HTTP port, 80.
  kubectl get services -n __NS__
  #> (PORT)
  kubectl describe deployment __BACK__ -n __NS__
  #> ^ +Port: +8080
repair: |
  # Create the Service
  # `kubectl expose` copies the selector from the Deployment.
  kubectl expose deployment __BACK__ -n __NS__ --port=80 --target-port=http
explanation: >-
  `__FRONT__` logs that it cannot resolve `__BACK__`. A Deployment has no DNS name without a Service.
