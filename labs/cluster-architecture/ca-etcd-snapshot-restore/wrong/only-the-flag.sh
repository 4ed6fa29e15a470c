# You changed only --data-dir. No volume is mounted at the new path, so etcd starts with an empty database.
#breaks 2
ssh controlplane "sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/__FOLDER__"
ssh controlplane "sudo sed -i 's,--data-dir=.*,--data-dir=/var/lib/__FOLDER__,' /etc/kubernetes/manifests/etcd.yaml"
sleep 60
