# yaml-language-server: $schema=../../fault.schema.json
id: service-missing
layer: services
skills: [service-failures, services]
title: A Service does not exist
symptom: outage
observed: {as: http-status, subject: 502}
changes: [service]
inject:
  - kubectl delete service __BACK__ -n __NS__
evidence:
  run: kubectl get service __BACK__ -n __NS__
  pattern: NotFound
repair: |
  kubectl expose deployment __BACK__ -n __NS__ --port=80 --target-port=http
explanation: >-
  `__FRONT__` logs that it cannot resolve `__BACK__`. Cluster DNS has records only for Services, and the Deployment
  has none.
