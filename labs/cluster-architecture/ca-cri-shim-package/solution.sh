# Install the package
ssh __NODE__ ls
ssh __NODE__ 'sudo dpkg -i cri-dockerd_*.deb'

# Enable and start the service
# `enable` starts it at boot, and `--now` also starts it immediately.
ssh __NODE__ "sudo systemctl enable --now cri-docker 2>&1"

# Load two kernel modules, now and at boot
# The `net.bridge` parameters exist only while `br_netfilter` is loaded, and `nf_conntrack_max` needs `nf_conntrack`.
# Memorize the names and `/etc/modules-load.d`, because kubernetes.io has no example.
ssh __NODE__ sudo tee /etc/modules-load.d/k8s.conf <<'EOF'
br_netfilter
nf_conntrack
EOF
ssh __NODE__ sudo modprobe -a br_netfilter nf_conntrack

# Set the kernel parameters
# The file is applied at boot, and `sysctl --system` applies it now.
ssh __NODE__ sudo tee /etc/sysctl.d/k8s.conf <<'EOF'
net.bridge.bridge-nf-call-iptables = 1
net.ipv4.ip_forward = 1
net.ipv6.conf.all.forwarding = 1
net.netfilter.nf_conntrack_max = __CONNTRACK__
EOF
ssh __NODE__ sudo sysctl --system

# Verify the service, its socket and the parameters
# The service must be `enabled`. Compare each value with the task.
ssh __NODE__ systemctl is-enabled cri-docker
ssh __NODE__ "sudo crictl -r unix:///run/cri-dockerd.sock version 2>&1"
#> RuntimeApiVersion
ssh __NODE__ sudo sysctl net.bridge.bridge-nf-call-iptables net.ipv4.ip_forward net.ipv6.conf.all.forwarding net.netfilter.nf_conntrack_max
