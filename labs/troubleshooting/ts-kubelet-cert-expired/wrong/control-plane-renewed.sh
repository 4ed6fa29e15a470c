# You ran kubeadm certs renew, which does not renew kubelet certificates.
#breaks 1, 2
ssh controlplane "sudo kubeadm certs renew all"
ssh __NODE__ "sudo systemctl restart kubelet"
sleep 60
