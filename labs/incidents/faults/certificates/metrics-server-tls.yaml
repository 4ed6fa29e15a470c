# yaml-language-server: $schema=../../fault.schema.json
id: metrics-server-tls
layer: certificates
skills: [resource-usage, certificates]
title: metrics-server does not trust the certificates of the kubelets
symptom: metrics
observed: {as: metrics-unavailable}
passage: usage#repair-metrics-server
changes: [kubelet, hosts]
inject:
  - kubectl scale deployment metrics-server -n kube-system --replicas=0
  - |
    kubectl patch deployment metrics-server -n kube-system --type=json \
      -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/args/5"}]'
  - kubectl scale deployment metrics-server -n kube-system --replicas=1
evidence:
  run: kubectl logs -n kube-system -l k8s-app=metrics-server --tail=3
  pattern: x509
  isError: true
investigation: |
  # Look at metrics-server, which provides the Metrics API
  # It runs, but is not ready.
  kubectl get pods -n kube-system -l k8s-app=metrics-server
  #> 0/1 +Running

  # Read its log
  # It cannot verify the kubelets, whose certificates are self-signed in a kubeadm cluster.
  kubectl logs -n kube-system -l k8s-app=metrics-server --tail=3
  #> x509
repair: |
  # Let metrics-server skip the verification
  # In production, give the kubelets certificates that the cluster's CA signs instead.
  kubectl patch deployment metrics-server -n kube-system --type=json \
    -p '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--kubelet-insecure-tls"}]'
explanation: >-
  The kubelets of a kubeadm cluster serve self-signed certificates by default. Either let metrics-server skip their
  verification, or enable `serverTLSBootstrap` and approve the requests of the kubelets.
