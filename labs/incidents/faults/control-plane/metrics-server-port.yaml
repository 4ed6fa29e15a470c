# yaml-language-server: $schema=../../fault.schema.json
id: metrics-server-port
layer: control-plane
title: metrics-server listens on a different port than its probes and Service use
symptom: metrics
observed: {as: metrics-unavailable}
passage: usage#repair-metrics-server
inject:
  - kubectl scale deployment metrics-server -n kube-system --replicas=0
  - |
    kubectl patch deployment metrics-server -n kube-system --type=json \
      -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/ports/0/containerPort", "value": 4443}]'
  - kubectl scale deployment metrics-server -n kube-system --replicas=1
evidence:
  run: kubectl describe deployment metrics-server -n kube-system | grep -i port
  pattern: 4443/TCP
  unless:
    run: kubectl describe deployment metrics-server -n kube-system
    pattern: secure-port=4443
investigation: |
  # Look at metrics-server, which provides the Metrics API
  # It is not ready.
  kubectl get pods -n kube-system -l k8s-app=metrics-server
  #> 0/1

  # Describe its Pod
  # It keeps restarting, because nothing listens on the port that the probes use.
  kubectl describe pods -n kube-system -l k8s-app=metrics-server
  #> Restart Count: +[1-9]|probe failed.*refused

  # Compare its ports
  # The program listens on `--secure-port`. The probes and the Service use the port named `https`, which has another
  # number.
  kubectl describe deployment metrics-server -n kube-system
  #> Port: +\d+/TCP(?: \(|$)|secure-port|(Readiness: +http-get \S+)
repair: |
  # Declare the port on which the program listens
  kubectl patch deployment metrics-server -n kube-system --type=json \
    -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/ports/0/containerPort", "value": 10250}]'
explanation: >-
  The probes and the Service refer to the container port named `https`, which is 4443, but `--secure-port` is 10250.
  The Pod never becomes ready, so the metrics API has no endpoints.
