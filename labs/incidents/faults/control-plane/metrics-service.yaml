# yaml-language-server: $schema=../../fault.schema.json
id: metrics-service
layer: control-plane
skills: [resource-usage, service-failures]
title: The Service of the metrics API selects no Pods
symptom: metrics
observed: {as: metrics-unavailable}
passage: usage#repair-metrics-server
inject:
  - kubectl set selector service metrics-server -n kube-system k8s-app=metrics
evidence:
  run: kubectl get service metrics-server -n kube-system -o wide
  pattern: k8s-app=metrics$
investigation: |
  # Look at metrics-server, which provides the Metrics API
  # It is healthy, so check how the API server reaches it.
  kubectl get pods -n kube-system -l k8s-app=metrics-server
  #> 1/1 +Running

  # Compare the selector of its Service with the labels
  # The APIService has no endpoints, because the selector matches no Pod.
  kubectl get apiservices
  #> metrics.* (False)
  kubectl describe service metrics-server -n kube-system
  #> ^Selector|^Endpoints
  kubectl get pods -n kube-system -L k8s-app
  #> ^metrics-server.* (metrics-server)$
repair: |
  # Correct the selector
  kubectl set selector service metrics-server -n kube-system k8s-app=metrics-server
explanation: >-
  The API server forwards requests for `metrics.k8s.io` to the Service that the APIService names. metrics-server is
  healthy, but that Service has no endpoints.
