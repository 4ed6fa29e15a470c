description: You removed the identity provider while the Secrets of other namespaces are still unencrypted.
breaks: [constraints]
after: |
  ssh controlplane sudo sed -i /identity/d /etc/kubernetes/encryption/config.yaml
  ssh controlplane 'sudo crictl stop $(sudo crictl ps -q --name kube-apiserver)'
  sleep 60
