# The node joins correctly, but the worker node is pointed to the first control plane node and depends on it.
#breaks 1
KEY=$(ssh controlplane "sudo kubeadm init phase upload-certs --upload-certs 2>/dev/null" | tail -n 1)
ssh __NODE__ "sudo $(ssh controlplane sudo kubeadm token create --print-join-command) --control-plane --certificate-key $KEY"
ssh node01 "sudo sed -i s/172.30.1.10/172.30.1.2/ /etc/kubernetes/kubelet.conf && sudo systemctl restart kubelet"
