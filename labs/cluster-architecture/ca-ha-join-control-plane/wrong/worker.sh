# The host has joined as a worker node. A control plane node needs --control-plane and a certificate key.
#breaks 1
ssh __NODE__ "sudo $(ssh controlplane sudo kubeadm token create --print-join-command)"
sleep 30
