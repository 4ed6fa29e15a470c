# You did not load br_netfilter, so sysctl reports an unknown net.bridge key and continues.
#breaks 3
ssh __NODE__ 'sudo dpkg -i cri-dockerd_*.deb && sudo systemctl enable --now cri-docker'
ssh __NODE__ 'printf "%s\n" net.bridge.bridge-nf-call-iptables=1 net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.netfilter.nf_conntrack_max=__CONNTRACK__ | sudo tee /etc/sysctl.d/k8s.conf'
ssh __NODE__ sudo sysctl --system
