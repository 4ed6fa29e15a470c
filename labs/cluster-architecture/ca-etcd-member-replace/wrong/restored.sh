# You restored a snapshot as a single-member cluster although two members were healthy.
#breaks 1, constraints
ssh controlplane "sudo etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key snapshot save /root/now.db"
ssh controlplane "sudo etcdutl snapshot restore /root/now.db --data-dir /var/lib/etcd-new --name controlplane --initial-cluster controlplane=https://172.30.1.2:2380 --initial-advertise-peer-urls https://172.30.1.2:2380"
ssh controlplane "sudo mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 20; sudo mv /var/lib/etcd /var/lib/etcd-old; sudo mv /var/lib/etcd-new /var/lib/etcd; sudo mv /root/etcd.yaml /etc/kubernetes/manifests/"
sleep 90
