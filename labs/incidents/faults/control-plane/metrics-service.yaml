# yaml-language-server: $schema=../../fault.schema.json
id: metrics-service
layer: control-plane
skills: [resource-usage, service-failures]
title: The Service of the metrics API selects no Pods
symptom: metrics
observed: {as: metrics-unavailable}
inject:
  - kubectl set selector service metrics-server -n kube-system k8s-app=metrics
evidence:
  run: kubectl get service metrics-server -n kube-system -o wide
  pattern: k8s-app=metrics$
repair: |
  kubectl set selector service metrics-server -n kube-system k8s-app=metrics-server
explanation: >-
  The API server forwards requests for `metrics.k8s.io` to the Service that the APIService names. metrics-server is
  healthy, but that Service has no endpoints.
