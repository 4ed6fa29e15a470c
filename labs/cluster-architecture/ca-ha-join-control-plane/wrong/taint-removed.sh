# You removed the control plane taint from the new node, so ordinary Pods can be scheduled on it.
#breaks constraints
KEY=$(ssh controlplane "sudo kubeadm init phase upload-certs --upload-certs 2>/dev/null" | tail -n 1)
ssh __NODE__ "sudo $(ssh controlplane sudo kubeadm token create --print-join-command) --control-plane --certificate-key $KEY"
kubectl taint node __NODE__ node-role.kubernetes.io/control-plane-
