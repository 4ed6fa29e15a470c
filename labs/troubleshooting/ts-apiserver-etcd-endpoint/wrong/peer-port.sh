# You used port 2380, which is for other etcd members, not for clients.
#breaks 1
ssh controlplane "sudo sed -i -e 's,etcd-servers=.*,etcd-servers=https://172.30.1.2:2380,' -e 's,__FOLDER__/ca.crt,etcd/ca.crt,' -e 's,__FOLDER__/client,apiserver-etcd-client,' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
