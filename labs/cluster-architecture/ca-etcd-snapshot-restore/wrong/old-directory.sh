# You deleted the original data directory and restored in its place.
#breaks 1, constraints
ssh controlplane "sudo mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 20; sudo rm -r /var/lib/etcd"
ssh controlplane "sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/etcd; sudo mv /root/etcd.yaml /etc/kubernetes/manifests/"
sleep 60
