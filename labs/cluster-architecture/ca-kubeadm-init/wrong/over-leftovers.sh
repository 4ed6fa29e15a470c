# The second attempt ignores the preflight errors and reuses the first attempt's certificates and data.
#breaks 1
ssh n1 sudo kubeadm init
ssh n1 sudo kubeadm init --pod-network-cidr=__PODS__ --service-cidr=__SERVICES__ --control-plane-endpoint=__NAME__:6443 --ignore-preflight-errors=all
ssh n1 'mkdir -p .kube && sudo cp /etc/kubernetes/admin.conf .kube/config && sudo chown candidate .kube/config'
ssh n1 kubectl apply -f /opt/network/kube-flannel.yml
sleep 60
