# yaml-language-server: $schema=../../fault.schema.json
id: scaled-to-zero
layer: workloads
skills: [inspect-resources, deployments]
title: A Deployment is scaled to zero
symptom: outage
observed: {as: no-ready-pods, subject: __BACK__}
passage: kubectl#update-and-delete-objects
changes: [deployment]
inject:
  - kubectl scale deployment __BACK__ -n __NS__ --replicas=0
evidence:
  run: kubectl get deployment __BACK__ -n __NS__
  pattern: ' 0/0 '
investigation: |
  # List the Deployments
  # `__BACK__` has no replicas.
  kubectl get deployments -n __NS__
repair: |
  # Scale it up
  kubectl scale deployment __BACK__ -n __NS__ --replicas=1
candidates:
  delete-field:
    right: The default is one replica, as before.
explanation: >-
  No Pod is failing, because there is none. Check the desired count of each workload, not only the state of the Pods
  that exist.
