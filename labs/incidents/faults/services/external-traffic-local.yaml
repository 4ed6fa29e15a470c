# yaml-language-server: $schema=../../fault.schema.json
id: external-traffic-local
layer: services
skills: [service-failures, external-services]
title: A Service accepts external traffic only on nodes that run its Pods
symptom: outage
observed: {as: no-response}
passage: services#keep-traffic-on-the-same-node
needs: [node-port]
changes: [service]
inject:
  - |-
    kubectl patch service __FRONT__ -n __NS__ -p '{"spec": {"externalTrafficPolicy": "Local"}}'
evidence:
  run: kubectl describe service __FRONT__ -n __NS__
  pattern: 'External Traffic Policy: +Local'
investigation: |
  # Look at the Service
  # With `Local`, a node accepts requests only if it runs one of the Pods. `controlplane` runs none.
  kubectl describe service __FRONT__ -n __NS__
  #> NodePort: |External Traffic Policy
  kubectl get pods -n __NS__ -l app=__FRONT__ -o wide
  #> (NODE) +NOM
repair: |
  # Let every node forward requests
  kubectl patch service __FRONT__ -n __NS__ -p '{"spec": {"externalTrafficPolicy": "Cluster"}}'
candidates:
  delete-field:
    right: The default policy is Cluster.
explanation: >-
  With `externalTrafficPolicy: Local`, a node forwards only to its own Pods. Clients connect to `controlplane`, which
  runs none, so their traffic is dropped. The policy does not apply to a request from that node itself, so test from
  another host.
