# yaml-language-server: $schema=../../fault.schema.json
id: metrics-server-tls
layer: certificates
skills: [resource-usage, certificates]
title: metrics-server does not trust the certificates of the kubelets
symptom: metrics
observed: {as: metrics-unavailable}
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
repair: |
  kubectl patch deployment metrics-server -n kube-system --type=json \
    -p '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--kubelet-insecure-tls"}]'
explanation: >-
  The kubelets of a kubeadm cluster serve self-signed certificates by default. Either let metrics-server skip their
  verification, or enable `serverTLSBootstrap` and approve the requests of the kubelets.
