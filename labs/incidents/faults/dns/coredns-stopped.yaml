# yaml-language-server: $schema=../../fault.schema.json
id: coredns-stopped
layer: dns
skills: [dns-failures]
title: CoreDNS is scaled to zero
symptom: outage
observed: {as: failing-requests}
passage: coredns#overview
inject:
  - kubectl scale deployment coredns -n kube-system --replicas=0
evidence:
  run: kubectl get deployment coredns -n kube-system
  pattern: ' 0/0 '
trace: |
  # Read the log of __FRONT__
  # It cannot resolve the name of its backend.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> could not be resolved|while resolving
investigation: |
  # Look at CoreDNS
  # It has no replicas.
  kubectl get deployment coredns -n kube-system
repair: |
  # Scale it up
  # kubeadm runs two replicas.
  kubectl scale deployment coredns -n kube-system --replicas=2
candidates:
  delete-field:
    right: One replica serves DNS, and nothing tells the user that there were two.
explanation: >-
  Connections to IP addresses work, but no name resolves, because the `kube-dns` Service has no endpoints.
