# yaml-language-server: $schema=../../fault.schema.json
id: kubelet-certificate-authority
layer: certificates
title: The API server cannot verify the self-signed certificates of the kubelets
symptom: logs
observed: {as: logs-fail}
changes: [kube-apiserver]
inject:
  - host: controlplane
    run: sed -i '/- --etcd-servers/a\    - --kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt' /etc/kubernetes/manifests/kube-apiserver.yaml
  - sleep 60
evidence:
  run: kubectl logs -n kube-system kube-scheduler-controlplane --tail=1
  pattern: failed to verify certificate
repair: |
  ssh controlplane sudo sed -i /--kubelet-certificate-authority/d /etc/kubernetes/manifests/kube-apiserver.yaml
  sleep 30
  until kubectl get nodes > /dev/null 2>&1; do sleep 5; done
explanation: >-
  With `--kubelet-certificate-authority`, the API server verifies the serving certificates of the kubelets, which are
  self-signed by default. Remove the flag, or enable `serverTLSBootstrap` on every node and approve the requests.
