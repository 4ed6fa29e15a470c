# You also replaced the original data directory with the snapshot.
ssh controlplane "sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/__FOLDER__ 2>&1"
ssh controlplane "sudo grep -n /var/lib/etcd /etc/kubernetes/manifests/etcd.yaml"
ssh controlplane "sudo sed -i 's,path: /var/lib/etcd$,path: /var/lib/__FOLDER__,' /etc/kubernetes/manifests/etcd.yaml"
sleep 60
ssh controlplane "sudo crictl ps --name etcd"
kubectl get all -n archive
ssh controlplane "sudo rm -r /var/lib/etcd && sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/etcd 2>&1"
