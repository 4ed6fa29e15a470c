# The module is not loaded again after a reboot.
#breaks 3
ssh node01 sudo modprobe br_netfilter
ssh controlplane cat /opt/flannel/kube-flannel.yml | sed 's,10.244.0.0/16,10.120.0.0/16,' | kubectl apply -f -
