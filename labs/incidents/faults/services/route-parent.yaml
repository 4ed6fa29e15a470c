# yaml-language-server: $schema=../../fault.schema.json
id: route-parent
layer: services
skills: [service-failures, http-routes]
title: An HTTPRoute refers to a listener that does not exist
symptom: outage
observed: {as: http-status, subject: 404}
passage: gateway-api#create-an-httproute
needs: [gateway]
inject:
  - |
    kubectl patch httproute __NS__ -n edge --type=json \
      -p '[{"op": "replace", "path": "/spec/parentRefs/0/sectionName", "value": "web"}]'
evidence:
  run: kubectl describe httproute __NS__ -n edge
  pattern: NoMatchingParent
  isError: true
investigation: |
  # Read the status of the route
  # The Gateway has no listener with this name.
  kubectl get gateways -A
  kubectl get httproutes -A
  kubectl describe httproute __NS__ -n edge
  #> NoMatchingParent|Section Name
  kubectl get gateway public -n edge -o jsonpath='{.spec.listeners[*].name}'
repair: |
  # Attach the route to the existing listener
  kubectl patch httproute __NS__ -n edge --type=json \
    -p '[{"op": "replace", "path": "/spec/parentRefs/0/sectionName", "value": "http"}]'
candidates:
  delete-field:
    right: Without a section name, the route attaches to the only listener.
explanation: >-
  The `sectionName` of a parent reference must be the name of a listener of the Gateway. The route is not accepted, so
  the Gateway responds with 404.
