# The module is not loaded at boot, so the parameter does not exist after a reboot.
#breaks 3
ssh __NODE__ "sudo swapoff -a && sudo sed -i '/ swap /d' /etc/fstab"
ssh __NODE__ "printf '%s = 1\n' net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables | sudo tee /etc/sysctl.d/k8s.conf"
ssh __NODE__ "sudo modprobe br_netfilter && sudo sysctl --system"
