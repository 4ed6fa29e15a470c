# You used the cluster CA, which did not sign the certificate of etcd.
ssh controlplane "sudo crictl ps -a --name 'etcd|kube-apiserver'"
ssh controlplane 'sudo crictl logs $(sudo crictl ps -aq --name kube-apiserver | head -n 1) 2>&1 | tail -n 1'
ssh controlplane "sudo ss -lntp | grep etcd; ls /etc/kubernetes/pki /etc/kubernetes/pki/etcd"
ssh controlplane "sudo sed -i -e 's,etcd-servers=.*,etcd-servers=https://127.0.0.1:2379,' -e 's,__FOLDER__/ca.crt,ca.crt,' -e 's,__FOLDER__/client,apiserver-etcd-client,' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
kubectl get pods -n kube-system
