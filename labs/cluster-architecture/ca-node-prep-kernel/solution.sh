# Run the preflight checks
# Swap is on, and IP forwarding is off.
ssh __NODE__ "sudo kubeadm init phase preflight 2>&1 || true"
#> (\[WARNING Swap\])|(\[ERROR.*)

# Turn off swap, now and at boot
# `swapoff` lasts until the next boot, which enables the swap entries of `/etc/fstab` again. `^I` stands for a tab.
ssh __NODE__ sudo swapoff -a
ssh __NODE__ "sudo sed -i '/ swap /d' /etc/fstab"

# Load br_netfilter, now and at boot
# The `net.bridge` parameters exist only while this module is loaded.
# Memorize its name and `/etc/modules-load.d`, because kubernetes.io has no example.
ssh __NODE__ sudo modprobe br_netfilter
ssh __NODE__ "echo br_netfilter | sudo tee /etc/modules-load.d/k8s.conf"

# Set the kernel parameters
# The file is applied at boot, and `sysctl --system` applies it now.
#docs Enable IPv4 packet forwarding
ssh __NODE__ sudo tee /etc/sysctl.d/k8s.conf <<'EOF'
net.ipv4.ip_forward = 1
net.bridge.bridge-nf-call-iptables = 1
EOF
ssh __NODE__ sudo sysctl --system

# Verify the current settings, and those for the next boot
# The checks must report no error or swap warning. The module and both parameters must be in `.conf` files, and `/etc/fstab` must have no swap entry.
ssh __NODE__ sudo sysctl net.bridge.bridge-nf-call-iptables
ssh __NODE__ sudo kubeadm init phase preflight
#> \[(?:preflight\] (?:Running|Pulling)|WARNING|ERROR)
ssh __NODE__ "grep -rE '^[^#]*(br_|bridge|ip_forward|swap)' /etc/modules-load.d /etc/sysctl.d /etc/fstab"
