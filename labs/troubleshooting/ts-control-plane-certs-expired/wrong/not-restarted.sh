# You did not restart the components, which keep using the certificates that they loaded at startup.
#breaks 2
ssh controlplane "sudo kubeadm certs renew all; sudo cat /etc/kubernetes/admin.conf > .kube/config"
sleep 60
