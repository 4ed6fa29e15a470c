# You renewed only the API server's serving certificate.
#breaks 1
ssh controlplane "sudo kubeadm certs renew apiserver; sudo mv /etc/kubernetes/manifests /root/; sleep 30; sudo mv /root/manifests /etc/kubernetes/"
sleep 60
