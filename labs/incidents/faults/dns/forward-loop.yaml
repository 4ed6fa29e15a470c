# yaml-language-server: $schema=../../fault.schema.json
id: forward-loop
layer: dns
skills: [dns-failures, coredns]
title: CoreDNS forwards queries to itself
symptom: outage
observed: {as: failing-requests}
inject:
  - kubectl get configmap coredns -n kube-system -o yaml | sed 's,forward . /etc/resolv.conf,forward . 127.0.0.1,' | kubectl replace -f -
  - kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false
evidence:
  run: kubectl logs -n kube-system -l k8s-app=kube-dns --tail=5
  pattern: Loop
repair: |
  kubectl get configmap coredns -n kube-system -o yaml | sed 's,forward . 127.0.0.1,forward . /etc/resolv.conf,' | kubectl replace -f -
  kubectl rollout restart deployment coredns -n kube-system
explanation: >-
  The `loop` plugin detects that the upstream server is CoreDNS itself and stops the process. Correct the `forward`
  target instead of removing the plugin.
