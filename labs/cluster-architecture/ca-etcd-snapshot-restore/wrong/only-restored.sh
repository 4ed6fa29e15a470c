# etcd is never configured to use the new directory.
#breaks 2
ssh controlplane "sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/__FOLDER__"
sleep 60
