# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-client-certificate
layer: certificates
title: The API server presents no client certificate to the kubelets
symptom: logs
observed: {as: logs-fail}
passage: certificates#who-presents-which-certificate
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i /--kubelet-client-/d /etc/kubernetes/manifests/kube-apiserver.yaml
  - sleep 60
evidence:
  run: ssh controlplane sudo grep -c kubelet-client /etc/kubernetes/manifests/kube-apiserver.yaml
  pattern: ^0$
investigation: |
  # Look at how the API server authenticates to the kubelets
  # The kubelets reject it. Its client certificate exists, but no `--kubelet-client-` flag names it.
  ssh controlplane sudo grep kubelet /etc/kubernetes/manifests/kube-apiserver.yaml
  ssh controlplane "ls /etc/kubernetes/pki | grep kubelet"
repair: |
  # Add the flags for the client certificate
  # The kubelet restarts the static Pod when its manifest changes.
  ssh controlplane "sudo sed -i '/- --etcd-servers/a\    - --kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt\n    - --kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key' /etc/kubernetes/manifests/kube-apiserver.yaml"
  sleep 30
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  `kubectl logs` asks for credentials although every other command works, so it is the kubelet that rejects the API
  server. The API server authenticates with `--kubelet-client-certificate` and `--kubelet-client-key`.
