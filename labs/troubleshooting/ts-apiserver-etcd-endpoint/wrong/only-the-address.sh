# You changed only the etcd address, so the API server still exits because its certificate files do not exist.
#breaks 1
ssh controlplane "sudo sed -i 's,etcd-servers=.*,etcd-servers=https://127.0.0.1:2379,' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
