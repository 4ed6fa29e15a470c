# You left etcd.yaml.bak in the manifest directory. The kubelet loads it too, so etcd keeps using the old data.
ssh controlplane "sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/__FOLDER__ 2>&1"
ssh controlplane "sudo grep -n /var/lib/etcd /etc/kubernetes/manifests/etcd.yaml"
ssh controlplane "sudo sed -i.bak 's,path: /var/lib/etcd$,path: /var/lib/__FOLDER__,' /etc/kubernetes/manifests/etcd.yaml"
sleep 60
ssh controlplane "sudo crictl ps --name etcd"
