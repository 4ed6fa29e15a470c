# yaml-language-server: $schema=../../fault.schema.json
id: external-traffic-local
layer: services
skills: [service-failures, external-services]
title: A Service accepts external traffic only on nodes that run its Pods
symptom: outage
observed: {as: no-response}
needs: [node-port]
changes: [service]
inject:
  - |-
    kubectl patch service __FRONT__ -n __NS__ -p '{"spec": {"externalTrafficPolicy": "Local"}}'
evidence:
  run: kubectl describe service __FRONT__ -n __NS__
  pattern: 'External Traffic Policy: +Local'
repair: |
  kubectl patch service __FRONT__ -n __NS__ -p '{"spec": {"externalTrafficPolicy": "Cluster"}}'
candidates:
  delete-field:
    right: The default policy is Cluster.
explanation: >-
  With `externalTrafficPolicy: Local`, a node forwards only to its own Pods. Clients connect to `controlplane`, which
  runs none, so their traffic is dropped.
