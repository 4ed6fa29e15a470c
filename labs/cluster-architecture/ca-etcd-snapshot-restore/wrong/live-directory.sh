# You tried to restore into a directory that is not empty, which etcdutl refuses.
#breaks 1
ssh controlplane "sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/etcd"
