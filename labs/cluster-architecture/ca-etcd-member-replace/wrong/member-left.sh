# You deleted the Node but not the etcd member, so kubeadm's etcd health check fails.
#breaks 1
kubectl delete node __NODE__
KEY=$(ssh controlplane "sudo kubeadm init phase upload-certs --upload-certs 2>/dev/null" | tail -n 1)
ssh __NODE__ "sudo $(ssh controlplane sudo kubeadm token create --print-join-command) --control-plane --certificate-key $KEY"
