# You removed the audit flags, so the API server starts without auditing.
#breaks 2
ssh controlplane "sudo sed -i '/- --audit-/d' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
