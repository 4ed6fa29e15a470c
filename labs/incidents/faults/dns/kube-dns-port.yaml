# yaml-language-server: $schema=../../fault.schema.json
id: kube-dns-port
layer: dns
skills: [dns-failures, service-failures]
title: The kube-dns Service forwards to the wrong port
symptom: outage
observed: {as: failing-requests}
passage: services#overview
inject:
  - |
    kubectl patch service kube-dns -n kube-system --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 5353},
        {"op": "replace", "path": "/spec/ports/1/targetPort", "value": 5353}]'
evidence:
  run: kubectl describe service kube-dns -n kube-system
  pattern: 'TargetPort: +5353'
  unless:
    run: kubectl describe configmap coredns -n kube-system
    pattern: ':5353 '
trace: |
  # Read the log of __FRONT__
  # It cannot resolve the name of its backend.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> could not be resolved|while resolving
investigation: |
  # Look at the CoreDNS Pods
  # They are healthy, so look at the Service in front of them.
  kubectl get pods -n kube-system -l k8s-app=kube-dns
  #> 1/1 +Running

  # Compare the target ports with the port of CoreDNS
  # The Corefile listens on port 53.
  kubectl describe service kube-dns -n kube-system
  #> Port: +dns|TargetPort: +5353
  kubectl describe configmap coredns -n kube-system
  #> ^\.:53
repair: |
  # Forward both protocols to port 53
  kubectl patch service kube-dns -n kube-system --type=json \
    -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 53},
      {"op": "replace", "path": "/spec/ports/1/targetPort", "value": 53}]'
wrong:
  - |
    kubectl patch service kube-dns -n kube-system --type=json \
      -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 53}]'
candidates:
  delete-field:
    right: The target port defaults to the port of the Service, 53.
explanation: >-
  A query to the IP address of a CoreDNS Pod succeeds, but a query to the Service does not. The Corefile shows that
  CoreDNS listens on port 53. Both ports need the repair, because a resolver repeats a query over TCP if the response
  is too long for UDP.
