# yaml-language-server: $schema=../../fault.schema.json
id: forward-loop
layer: dns
skills: [dns-failures, coredns]
title: CoreDNS forwards queries to itself
symptom: outage
observed: {as: failing-requests}
passage: coredns#overview
inject:
  - kubectl get configmap coredns -n kube-system -o yaml | sed 's,forward . /etc/resolv.conf,forward . 127.0.0.1,' | kubectl replace -f -
  - kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false
evidence:
  run: kubectl logs -n kube-system -l k8s-app=kube-dns --tail=5
  pattern: Loop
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

  # Read their log and the Corefile
  # CoreDNS forwards queries to its own address, detects the loop, and exits.
  kubectl logs -n kube-system -l k8s-app=kube-dns --tail=5
  #> (Loop .* detected)
  kubectl describe configmap coredns -n kube-system
  #> forward \.
repair: |
  # Forward to the DNS servers of the node
  # The restart makes CoreDNS read the file at once.
  kubectl get configmap coredns -n kube-system -o yaml | sed 's,forward . 127.0.0.1,forward . /etc/resolv.conf,' | kubectl replace -f -
  kubectl rollout restart deployment coredns -n kube-system
explanation: >-
  The `loop` plugin detects that the upstream server is CoreDNS itself and stops the process. Correct the `forward`
  target instead of removing the plugin.
