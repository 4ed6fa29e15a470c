# You copied only one of the eight files that kubeadm needs.
#breaks 1
ssh controlplane cat /etc/kubernetes/pki/ca.crt | ssh __NODE__ "sudo mkdir -p /etc/kubernetes/pki; sudo tee /etc/kubernetes/pki/ca.crt > /dev/null"
ssh __NODE__ "sudo $(ssh controlplane sudo kubeadm token create --print-join-command) --control-plane"
