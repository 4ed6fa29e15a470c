# yaml-language-server: $schema=../../fault.schema.json
id: policy-port
layer: policy
skills: [service-failures, network-policies]
title: A NetworkPolicy allows the Service port instead of the Pod port
symptom: outage
observed: {as: failing-requests}
passage: network-policies#common-mistakes
needs: [network-policy]
inject:
  - |
    kubectl patch networkpolicy __TIER__ -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/ingress/0/ports/0/port", "value": 80}]'
evidence:
  run: kubectl describe networkpolicy __TIER__ -n __NS__
  pattern: 'To Port: 80/TCP'
  unless:
    run: kubectl describe configmap __TIER__-config -n __NS__
    pattern: listen +80\b
trace: |
  # Look at the endpoints
  # Every Service has some, so check whether a NetworkPolicy drops the packets.
  kubectl get endpointslices -n __NS__
  #> (PORTS|ENDPOINTS)
investigation: |
  # Compare the policies with the ports of the Pods
  # A policy applies to the port of the Pod, 8080. That of `__TIER__` allows only port 80, the port of the Service.
  kubectl describe networkpolicies -n __NS__
  #> ^Name:|To Port
repair: |
  # Allow the port of the Pods
  kubectl patch networkpolicy __TIER__ -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/ingress/0/ports/0/port", "value": 8080}]'
candidates:
  delete-field:
    wrong: The rule then allows every port.
  delete-item:
    wrong: The rule then allows every port.
explanation: >-
  A NetworkPolicy applies after the Service address has been translated, so it must allow the port of the container,
  8080.
