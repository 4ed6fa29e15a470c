# You cleaned up correctly, but joined the host as a worker node.
#breaks 2
ssh controlplane "sudo etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key member list" > members
ssh controlplane "sudo etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key member remove $(grep __NODE__ members | cut -d, -f1)"
kubectl delete node __NODE__
ssh __NODE__ "sudo $(ssh controlplane sudo kubeadm token create --print-join-command)"
sleep 30
