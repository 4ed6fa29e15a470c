description: You changed only the kubeadm ConfigMap, so the running API server keeps the default range and rejects the port.
breaks: [1]
replace:
  - from: |
      ssh controlplane "sudo sed -i 's/^    - --service-cluster-ip-range.*/&\n    - --service-node-port-range=30000-__LAST__/' /etc/kubernetes/manifests/kube-apiserver.yaml"
      sleep 60
    to: ""
