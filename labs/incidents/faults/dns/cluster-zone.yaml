# yaml-language-server: $schema=../../fault.schema.json
id: cluster-zone
layer: dns
skills: [dns-failures, coredns]
title: CoreDNS serves the wrong cluster domain
symptom: outage
observed: {as: http-status, subject: 502}
inject:
  - kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes cluster.local/kubernetes cluster.internal/' | kubectl replace -f -
  - kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false
evidence:
  run: kubectl get configmap coredns -n kube-system -o yaml | grep kubernetes
  pattern: cluster\.internal
repair: |
  kubectl get configmap coredns -n kube-system -o yaml | sed 's/cluster.internal/cluster.local/' | kubectl replace -f -
  kubectl rollout restart deployment coredns -n kube-system
explanation: >-
  The CoreDNS Pods are healthy, but Service names return NXDOMAIN. The zone of the `kubernetes` plugin must match the
  search domains in the `/etc/resolv.conf` of the Pods.
