# You removed Flannel again, and the node stays Ready only because the CNI configuration is left behind.
ssh n1 sudo kubeadm init --pod-network-cidr=__PODS__ --service-cidr=__SERVICES__ --control-plane-endpoint=__NAME__:6443
ssh n1 'mkdir -p $HOME/.kube && sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config && sudo chown $(id -u):$(id -g) $HOME/.kube/config'
ssh n1 kubectl apply -f /opt/network/kube-flannel.yml
ssh n1 kubectl wait --for=condition=Ready node/n1 --timeout=120s
sleep 60
ssh n1 kubectl delete -f /opt/network/kube-flannel.yml
