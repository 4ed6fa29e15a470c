ssh controlplane "systemctl cat kubelet | grep -e ^# -e ExecStart; which kubelet"
ssh controlplane "sudo sed -i 's,__BINARY__,/usr/bin/kubelet,' __DIRECTORY__/10-kubeadm.conf"
ssh controlplane "sudo systemctl daemon-reload && sudo systemctl restart kubelet"
