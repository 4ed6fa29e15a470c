# yaml-language-server: $schema=../../fault.schema.json
id: metrics-server-stopped
layer: control-plane
title: metrics-server is scaled to zero
symptom: metrics
observed: {as: metrics-unavailable}
passage: kubectl#update-and-delete-objects
inject:
  - kubectl scale deployment metrics-server -n kube-system --replicas=0
evidence:
  run: kubectl get deployment metrics-server -n kube-system
  pattern: ' 0/0 '
investigation: |
  # Look at metrics-server, which provides the Metrics API
  # It has no replicas.
  kubectl get deployment metrics-server -n kube-system
repair: |
  # Scale it up
  kubectl scale deployment metrics-server -n kube-system --replicas=1
candidates:
  delete-field:
    right: The default is one replica, as before.
explanation: >-
  The APIService for `metrics.k8s.io` has no endpoints, because the Deployment behind its Service has no Pods.
