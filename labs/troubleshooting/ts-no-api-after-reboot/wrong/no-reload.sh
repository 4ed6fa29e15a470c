# You corrected the file, but systemd keeps using the unit that it has loaded.
#breaks 1
ssh controlplane "sudo sed -i 's,__BINARY__,/usr/bin/kubelet,' __DIRECTORY__/10-kubeadm.conf && sudo systemctl restart kubelet"
