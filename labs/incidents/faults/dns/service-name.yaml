# yaml-language-server: $schema=../../fault.schema.json
id: service-name
layer: dns
skills: [dns-failures, service-dns]
title: A client uses a Service name in the wrong namespace
symptom: outage
observed: {as: http-status, subject: 502}
passage: dns#overview
changes: [deployment]
inject:
  - |
    old=$(kubectl get replicasets -n __NS__ -l app=__FRONT__ -o name)
    kubectl set env deployment __FRONT__ -n __NS__ BACKEND_HOST=__BACK__.default.svc.cluster.local
    kubectl delete -n __NS__ $old --wait=false
evidence:
  run: kubectl set env deployment __FRONT__ -n __NS__ --list
  pattern: \.default\.svc
trace: |
  # Read the log of __FRONT__
  # It cannot resolve the name of its backend.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> could not be resolved|while resolving
investigation: |
  # Compare the name of the backend with the Services
  # The name has the namespace `default`, but the Service is in `__NS__`.
  kubectl get services -n __NS__
  #> (PORT)
  kubectl set env deployment __FRONT__ -n __NS__ --list
  #> BACKEND_HOST
repair: |
  # Correct the name of the backend
  kubectl set env deployment __FRONT__ -n __NS__ BACKEND_HOST=__BACK__.__NS__.svc.cluster.local
explanation: >-
  DNS works, but `__FRONT__` logs that one name is not found. The second label of a Service name is its namespace.
