# You removed a healthy member instead of the failed one.
#breaks 1
ssh controlplane "sudo etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key member list" > members
ssh controlplane "sudo etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key member remove $(grep -v '__NODE__\|controlplane,' members | cut -d, -f1)"
sleep 60
