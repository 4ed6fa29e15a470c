# None of the changes persist across a reboot.
#breaks 3
ssh __NODE__ "sudo swapoff -a; sudo modprobe br_netfilter; sudo sysctl -w net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1"
