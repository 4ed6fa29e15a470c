# yaml-language-server: $schema=../../fault.schema.json
id: kube-dns-selector
layer: dns
skills: [dns-failures, service-failures]
title: The kube-dns Service selects no Pods
symptom: outage
observed: {as: failing-requests}
inject:
  - kubectl set selector service kube-dns -n kube-system k8s-app=coredns
evidence:
  run: kubectl get service kube-dns -n kube-system -o wide
  pattern: k8s-app=coredns
repair: |
  kubectl set selector service kube-dns -n kube-system k8s-app=kube-dns
explanation: >-
  The CoreDNS Pods are healthy, but they are labeled `k8s-app=kube-dns` for historical reasons, so the Service has no
  endpoints.
