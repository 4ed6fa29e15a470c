# yaml-language-server: $schema=../../fault.schema.json
id: cluster-zone
layer: dns
skills: [dns-failures, coredns]
title: CoreDNS serves the wrong cluster domain
symptom: outage
observed: {as: http-status, subject: 502}
passage: coredns#overview
inject:
  - kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes cluster.local/kubernetes cluster.internal/' | kubectl replace -f -
  - kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false
evidence:
  run: kubectl get configmap coredns -n kube-system -o yaml | grep kubernetes
  pattern: cluster\.internal
trace: |
  # Read the log of __FRONT__
  # It cannot resolve the name of its backend.
  kubectl logs -n __NS__ -l app=__FRONT__ --tail=3 --ignore-errors
  #> could not be resolved|while resolving
investigation: |
  # Look at the CoreDNS Pods
  # They are healthy, so look at their configuration.
  kubectl get pods -n kube-system -l k8s-app=kube-dns
  #> 1/1 +Running

  # Read the Corefile
  # The `kubernetes` plugin serves another domain than `cluster.local`.
  kubectl describe configmap coredns -n kube-system
  #> kubernetes cluster
repair: |
  # Serve the domain cluster.local
  # The restart makes CoreDNS read the file at once.
  kubectl get configmap coredns -n kube-system -o yaml | sed 's/cluster.internal/cluster.local/' | kubectl replace -f -
  kubectl rollout restart deployment coredns -n kube-system
explanation: >-
  The CoreDNS Pods are healthy, but Service names return NXDOMAIN. The zone of the `kubernetes` plugin must match the
  search domains in the `/etc/resolv.conf` of the Pods.
