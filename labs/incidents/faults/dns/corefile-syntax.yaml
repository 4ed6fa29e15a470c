# yaml-language-server: $schema=../../fault.schema.json
id: corefile-syntax
layer: dns
skills: [dns-failures, coredns]
title: The Corefile has an unknown directive
symptom: outage
observed: {as: failing-requests}
passage: coredns#edit-the-corefile
inject:
  - kubectl get configmap coredns -n kube-system -o yaml | sed 's/loadbalance/loadbalancer/' | kubectl replace -f -
  - kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false
evidence:
  run: kubectl logs -n kube-system -l k8s-app=kube-dns --tail=5
  pattern: Unknown directive
  isError: true
trace: |
  # Read the log of __FRONT__
  # It cannot resolve the name of its backend.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> could not be resolved|while resolving
investigation: |
  # Look at the CoreDNS Pods
  # They are crashing.
  kubectl get pods -n kube-system -l k8s-app=kube-dns
  #> 0/1

  # Read their log
  # The plugin is called `loadbalance`.
  kubectl logs -n kube-system -l k8s-app=kube-dns --tail=5
  #> Unknown directive
repair: |
  # Correct the Corefile
  # The restart makes CoreDNS read the file at once.
  kubectl get configmap coredns -n kube-system -o yaml | sed 's/loadbalancer/loadbalance/' | kubectl replace -f -
  kubectl rollout restart deployment coredns -n kube-system
candidates:
  delete-line:
    right: The plugin only shuffles the records of a response.
explanation: >-
  CoreDNS exits at startup and logs the line that it cannot parse. The plugin is named `loadbalance`.
