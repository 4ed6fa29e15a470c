# yaml-language-server: $schema=../../fault.schema.json
id: coredns-binding
layer: dns
skills: [dns-failures, rbac]
title: CoreDNS is not allowed to list Services
symptom: outage
observed: {as: failing-requests}
inject:
  - |
    kubectl patch clusterrolebinding system:coredns --type=json \
      -p '[{"op": "replace", "path": "/subjects/0/namespace", "value": "default"}]'
  - kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false
evidence:
  run: kubectl auth can-i list services --as=system:serviceaccount:kube-system:coredns
  pattern: ^no
repair: |
  kubectl patch clusterrolebinding system:coredns --type=json \
    -p '[{"op": "replace", "path": "/subjects/0/namespace", "value": "kube-system"}]'
  kubectl rollout restart deployment coredns -n kube-system
explanation: >-
  The CoreDNS Pods run but are not ready, and they log that their requests are forbidden. The ClusterRoleBinding names
  a ServiceAccount in the wrong namespace.
