# You copied the CNI configuration from another node. The node is Ready until its next reboot, but flannel still does not run on it.
#breaks 1
ssh controlplane cat /etc/cni/net.d/10-flannel.conflist | ssh __NODE__ "sudo tee /etc/cni/net.d/10-flannel.conflist > /dev/null"
sleep 60
