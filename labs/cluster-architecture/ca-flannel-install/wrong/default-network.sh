# Flannel has the manifest's default network, which is not the cluster's Pod network.
#breaks 1
ssh node01 'sudo modprobe br_netfilter && echo br_netfilter | sudo tee /etc/modules-load.d/br_netfilter.conf'
ssh controlplane cat /opt/flannel/kube-flannel.yml | kubectl apply -f -
