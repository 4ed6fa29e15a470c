# The new kubeconfig is owned by root.
#breaks 3
ssh controlplane "sudo kubeadm certs renew all; sudo mv /etc/kubernetes/manifests /root/; sleep 30; sudo mv /root/manifests /etc/kubernetes/"
ssh controlplane "rm .kube/config; sudo cp /etc/kubernetes/admin.conf .kube/config"
sleep 60
