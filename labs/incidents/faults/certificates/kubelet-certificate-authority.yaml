# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-certificate-authority
layer: certificates
title: The API server cannot verify the self-signed certificates of the kubelets
symptom: logs
observed: {as: logs-fail}
passage: certificates#who-presents-which-certificate
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i '/- --etcd-servers/a\    - --kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt' /etc/kubernetes/manifests/kube-apiserver.yaml
  - sleep 60
evidence:
  run: kubectl logs -n kube-system kube-scheduler-controlplane --tail=1
  pattern: failed to verify certificate
  isError: true
investigation: |
  # Look at how the API server connects to the kubelets
  # The error is about the kubelet's certificate. kubeadm's kubelets sign their own, so the cluster CA cannot verify it.
  ssh controlplane sudo grep kubelet /etc/kubernetes/manifests/kube-apiserver.yaml
repair: |
  # Remove the flag that requires a signed certificate
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane sudo sed -i /--kubelet-certificate-authority/d /etc/kubernetes/manifests/kube-apiserver.yaml
  sleep 30
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  With `--kubelet-certificate-authority`, the API server verifies the serving certificates of the kubelets, which are
  self-signed by default. Remove the flag, or enable `serverTLSBootstrap` on every node and approve the requests.
