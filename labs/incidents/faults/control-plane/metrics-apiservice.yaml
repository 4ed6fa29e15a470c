# yaml-language-server: $schema=../../fault.schema.json
id: metrics-apiservice
layer: control-plane
skills: [resource-usage, service-failures]
title: The metrics API is registered with the wrong Service
symptom: metrics
observed: {as: metrics-unavailable}
passage: usage#repair-metrics-server
inject:
  - |-
    kubectl patch apiservice v1beta1.metrics.k8s.io -p '{"spec": {"service": {"namespace": "monitoring"}}}'
evidence:
  run: kubectl get apiservice v1beta1.metrics.k8s.io
  pattern: ServiceNotFound
  isError: true
investigation: |
  # Look at metrics-server, which provides the Metrics API
  # It is healthy, so check how the API server reaches it.
  kubectl get pods -n kube-system -l k8s-app=metrics-server
  #> 1/1 +Running

  # Compare the APIService with the Service
  # The API server looks for the Service in another namespace.
  kubectl get apiservices -o name | grep metrics
  kubectl get apiservice v1beta1.metrics.k8s.io -o yaml
  #> ^    (?:namespace|reason):
  kubectl get services -A -l k8s-app=metrics-server
  #> (NAME)
repair: |
  # Correct the namespace in the APIService
  kubectl patch apiservice v1beta1.metrics.k8s.io -p '{"spec": {"service": {"namespace": "kube-system"}}}'
explanation: >-
  The APIService refers to `monitoring/metrics-server`, but metrics-server runs in `kube-system`.
