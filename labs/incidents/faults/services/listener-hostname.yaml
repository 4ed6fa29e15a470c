# yaml-language-server: $schema=../../fault.schema.json
id: listener-hostname
layer: services
skills: [service-failures, gateways]
title: The listener of a Gateway accepts a different domain
symptom: outage
observed: {as: http-status, subject: 404}
passage: gateway-api#common-mistakes
needs: [gateway]
inject:
  - |
    kubectl patch gateway public -n edge --type=json \
      -p '[{"op": "replace", "path": "/spec/listeners/0/hostname", "value": "*.example.net"}]'
evidence:
  run: kubectl describe httproute __NS__ -n edge
  pattern: NoMatchingListenerHostname
  isError: true
investigation: |
  # Read the status of the route
  # No listener accepts the route's hostname, `__NS__.example.com`.
  kubectl get gateways -A
  kubectl get httproutes -A
  kubectl describe httproute __NS__ -n edge
  #> NoMatchingListenerHostname
  kubectl describe gateway public -n edge
  #> Hostname:
repair: |
  # Correct the hostname of the listener
  kubectl patch gateway public -n edge --type=json \
    -p '[{"op": "replace", "path": "/spec/listeners/0/hostname", "value": "*.example.com"}]'
candidates:
  delete-field:
    wrong: The listener then accepts every host name.
explanation: >-
  A route attaches to a listener only if their host names intersect. The status of the HTTPRoute gives the reason.
