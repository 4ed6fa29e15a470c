description: You also replaced the CA for client certificates, so the API server rejects the administrator.
breaks: [1]
after: |
  ssh controlplane "sudo sed -i 's,- --client-ca-file=.*,- --client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt,' /etc/kubernetes/manifests/kube-apiserver.yaml"
  sleep 90
