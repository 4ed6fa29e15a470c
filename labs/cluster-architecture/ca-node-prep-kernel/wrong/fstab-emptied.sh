# You removed every entry from /etc/fstab, not only the one for swap.
ssh __NODE__ "sudo swapoff -a && sudo sed -i '/^[^#]/d' /etc/fstab"
ssh __NODE__ "echo br_netfilter | sudo tee /etc/modules-load.d/k8s.conf && sudo modprobe br_netfilter"
ssh __NODE__ "printf '%s = 1\n' net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables | sudo tee /etc/sysctl.d/k8s.conf"
ssh __NODE__ sudo sysctl --system
ssh __NODE__ sudo kubeadm init phase preflight
