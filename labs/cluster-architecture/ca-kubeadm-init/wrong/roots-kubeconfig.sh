# The copy of the kubeconfig is still owned by root.
#breaks 2
ssh n1 sudo kubeadm init --pod-network-cidr=__PODS__ --service-cidr=__SERVICES__ --control-plane-endpoint=__NAME__:6443
ssh n1 'mkdir -p .kube && sudo cp /etc/kubernetes/admin.conf .kube/config'
ssh n1 sudo kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f /opt/network/kube-flannel.yml
sleep 60
