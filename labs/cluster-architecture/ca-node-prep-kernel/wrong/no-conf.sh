# The name of your file does not end in .conf, so it is ignored at boot.
#breaks 3
ssh __NODE__ "sudo swapoff -a && sudo sed -i '/ swap /d' /etc/fstab"
ssh __NODE__ "echo br_netfilter | sudo tee /etc/modules-load.d/k8s.conf && sudo modprobe br_netfilter"
ssh __NODE__ "printf '%s = 1\n' net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables | sudo tee /etc/sysctl.d/k8s && sudo sysctl -p /etc/sysctl.d/k8s"
