# The parameters persist, but the service is not enabled.
#breaks 2
ssh __NODE__ 'sudo dpkg -i cri-dockerd_*.deb && sudo systemctl start cri-docker'
ssh __NODE__ 'echo br_netfilter | sudo tee /etc/modules-load.d/k8s.conf && sudo modprobe br_netfilter'
ssh __NODE__ 'printf "%s\n" net.bridge.bridge-nf-call-iptables=1 net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1 net.netfilter.nf_conntrack_max=__CONNTRACK__ | sudo tee /etc/sysctl.d/k8s.conf'
ssh __NODE__ sudo sysctl --system
