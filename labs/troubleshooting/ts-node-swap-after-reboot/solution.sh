# Read the kubelet's status and log
# The kubelet keeps exiting because swap is enabled.
ssh __NODE__ systemctl status kubelet
#> (Active: \S+ \S+)
ssh __NODE__ "sudo journalctl -u kubelet | grep 'command failed' | tail -1"
#> (running with swap on is not supported, please disable swap)

# Find out what enables swap
# An entry in `/etc/fstab` enables it at every boot.
ssh __NODE__ swapon --show
ssh __NODE__ cat /etc/fstab

# Disable swap now and at boot
# `swapoff` lasts only until the next reboot. Keep the other entries in the file.
ssh __NODE__ "sudo swapoff -a && sudo sed -i '/ swap /d' /etc/fstab && sudo systemctl restart kubelet"

# Verify that swap is off, and that the node is Ready
# `/etc/fstab` must have the root filesystem, and no swap entry.
ssh __NODE__ cat /etc/fstab
sleep 20
ssh __NODE__ free -h
#> ^Swap
kubectl get node __NODE__
#> __NODE__ +Ready
