# The endpoint is correct, but the CIDRs are the common defaults.
#breaks 1
ssh n1 sudo kubeadm init --pod-network-cidr=10.244.0.0/16 --control-plane-endpoint=__NAME__:6443
ssh n1 'mkdir -p .kube && sudo cp /etc/kubernetes/admin.conf .kube/config && sudo chown candidate .kube/config'
ssh n1 kubectl apply -f /opt/network/kube-flannel.yml
sleep 60
