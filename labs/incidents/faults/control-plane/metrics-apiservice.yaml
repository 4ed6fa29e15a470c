# yaml-language-server: $schema=../../fault.schema.json
id: metrics-apiservice
layer: control-plane
skills: [resource-usage, service-failures]
title: The metrics API is registered with the wrong Service
symptom: metrics
observed: {as: metrics-unavailable}
inject:
  - |-
    kubectl patch apiservice v1beta1.metrics.k8s.io -p '{"spec": {"service": {"namespace": "monitoring"}}}'
evidence:
  run: kubectl get apiservice v1beta1.metrics.k8s.io
  pattern: ServiceNotFound
repair: |
  kubectl patch apiservice v1beta1.metrics.k8s.io -p '{"spec": {"service": {"namespace": "kube-system"}}}'
explanation: >-
  The APIService refers to `monitoring/metrics-server`, but metrics-server runs in `kube-system`.
