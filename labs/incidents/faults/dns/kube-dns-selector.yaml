# yaml-language-server: $schema=../../fault.schema.json
id: kube-dns-selector
layer: dns
skills: [dns-failures, service-failures]
title: The kube-dns Service selects no Pods
symptom: outage
observed: {as: failing-requests}
passage: coredns#troubleshooting
inject:
  - kubectl set selector service kube-dns -n kube-system k8s-app=coredns
evidence:
  run: kubectl get service kube-dns -n kube-system -o wide
  pattern: k8s-app=coredns
  unless:
    run: kubectl get pods -n kube-system -l k8s-app=coredns -o name
    pattern: ^pod/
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

  # Look at the selector
  # The Service has no endpoints. The Pods have the label `k8s-app=kube-dns`.
  kubectl describe service kube-dns -n kube-system
  #> ^Selector|^Endpoints
repair: |
  # Correct the selector
  kubectl set selector service kube-dns -n kube-system k8s-app=kube-dns
explanation: >-
  The CoreDNS Pods are healthy, but they are labeled `k8s-app=kube-dns` for historical reasons, so the Service has no
  endpoints. On a real cluster, a program that keeps its UDP socket open, as nginx does, can still reach CoreDNS until
  it restarts.
