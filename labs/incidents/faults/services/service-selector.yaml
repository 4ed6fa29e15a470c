# yaml-language-server: $schema=../../fault.schema.json
id: service-selector
layer: services
skills: [service-failures, services]
title: The selector of a Service matches no Pods
symptom: outage
observed: {as: failing-requests}
passage: services#common-mistakes
changes: [service]
inject:
  - kubectl set selector service __TIER__ -n __NS__ app=__TIER__,track=stable
evidence:
  run: kubectl describe service __TIER__ -n __NS__
  # With the right selector, the Service still has no endpoints if another fault keeps its Pods from being ready.
  pattern: '^Selector: +(?!app=__TIER__$)\S[\s\S]*^Endpoints: *(<none>)?$'
investigation: |
  # Look at the endpoints of the Services
  # The slice of `__TIER__` has no endpoints.
  kubectl get endpointslices -n __NS__
  #> (PORTS|ENDPOINTS)

  # Compare the selector with the labels of the Pods
  # A Pod must have every label of the selector.
  kubectl describe service __TIER__ -n __NS__
  #> ^Selector
  kubectl get pods -n __NS__ -l app=__TIER__ --show-labels
  #> (READY|LABELS)
repair: |
  # Remove the label that the Pods lack
  kubectl set selector service __TIER__ -n __NS__ app=__TIER__
explanation: >-
  The Service `__TIER__` also selects `track=stable`, which its Pods do not have. A Pod must have every label in the
  selector, so the Service has no endpoints.
