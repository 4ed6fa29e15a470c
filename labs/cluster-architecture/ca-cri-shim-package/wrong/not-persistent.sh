# Everything is active now, but nothing persists across a reboot.
#breaks 2, 3
ssh __NODE__ 'sudo dpkg -i cri-dockerd_*.deb && sudo systemctl start cri-docker && sudo modprobe br_netfilter'
ssh __NODE__ sudo sysctl -w net.bridge.bridge-nf-call-iptables=1 net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.netfilter.nf_conntrack_max=__CONNTRACK__
