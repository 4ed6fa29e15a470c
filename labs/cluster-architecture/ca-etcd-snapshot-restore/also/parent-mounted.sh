# Mounts the parent directory, and selects the restored data with the flag.
ssh controlplane "sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/__FOLDER__ 2>&1"
ssh controlplane "sudo grep -n /var/lib/etcd /etc/kubernetes/manifests/etcd.yaml"
ssh controlplane "sudo sed -i -e 's,path: /var/lib/etcd$,path: /var/lib,' -e 's,mountPath: /var/lib/etcd$,mountPath: /data,' -e 's,--data-dir=.*,--data-dir=/data/__FOLDER__,' /etc/kubernetes/manifests/etcd.yaml"
sleep 60
ssh controlplane "sudo crictl ps --name etcd"
kubectl get all -n archive
