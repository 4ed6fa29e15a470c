# The API server starts, but without auditing.
ssh controlplane "sudo sed -i '/- --audit-/d' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
