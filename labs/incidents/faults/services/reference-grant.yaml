# yaml-language-server: $schema=../../fault.schema.json
id: reference-grant
layer: services
skills: [service-failures, http-routes]
title: No ReferenceGrant allows a route to use its backend
symptom: outage
observed: {as: http-status, subject: 500}
passage: gateway-api#route-to-another-namespace
needs: [gateway]
inject:
  - |
    kubectl patch referencegrant edge-routes -n __NS__ --type=json \
      -p '[{"op": "replace", "path": "/spec/from/0/namespace", "value": "gateway"}]'
evidence:
  run: kubectl describe httproute __NS__ -n edge
  pattern: RefNotPermitted
  isError: true
investigation: |
  # Read the status of the route
  # A backend in another namespace needs a ReferenceGrant there.
  kubectl get httproutes -A
  kubectl describe httproute __NS__ -n edge
  #> RefNotPermitted

  # Read the ReferenceGrant
  # It allows routes from the namespace `gateway`, but the route is in `edge`.
  kubectl describe referencegrants -n __NS__
  #> ^Name:|From:|^    Namespace:
repair: |
  # Allow the namespace of the route
  kubectl patch referencegrant edge-routes -n __NS__ --type=json \
    -p '[{"op": "replace", "path": "/spec/from/0/namespace", "value": "edge"}]'
explanation: >-
  The HTTPRoute is in namespace `edge`, but the ReferenceGrant next to the Service allows routes from `gateway`. A
  backend that is not permitted results in a 500 response.
