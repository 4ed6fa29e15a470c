# yaml-language-server: $schema=../../fault.schema.json
id: coredns-binding
layer: dns
skills: [dns-failures, rbac]
title: CoreDNS is not allowed to list Services
symptom: outage
observed: {as: failing-requests}
passage: rbac#overview
inject:
  - |
    kubectl patch clusterrolebinding system:coredns --type=json \
      -p '[{"op": "replace", "path": "/subjects/0/namespace", "value": "default"}]'
  - kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false
evidence:
  run: kubectl auth can-i list services --as=system:serviceaccount:kube-system:coredns
  pattern: ^no
trace: |
  # Read the log of __FRONT__
  # It cannot resolve the name of its backend.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> could not be resolved|while resolving
investigation: |
  # Look at the CoreDNS Pods
  # They run, but are not ready.
  kubectl get pods -n kube-system -l k8s-app=kube-dns
  #> 0/1 +Running

  # Read their log, and look at the binding
  # CoreDNS is not allowed to list Services. Its ServiceAccount is in `kube-system`, but the binding names another namespace.
  kubectl logs -n kube-system -l k8s-app=kube-dns --tail=10
  #> (is forbidden: User \S+ cannot list)
  kubectl get clusterrolebindings -o name | grep coredns
  kubectl describe clusterrolebinding system:coredns
  #> Kind +Name|ServiceAccount
repair: |
  # Correct the namespace of the subject
  # The restart skips the delay before CoreDNS tries again.
  kubectl patch clusterrolebinding system:coredns --type=json \
    -p '[{"op": "replace", "path": "/subjects/0/namespace", "value": "kube-system"}]'
  kubectl rollout restart deployment coredns -n kube-system
explanation: >-
  The CoreDNS Pods run but are not ready, and they log that their requests are forbidden. The ClusterRoleBinding names
  a ServiceAccount in the wrong namespace.
