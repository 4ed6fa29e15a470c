description: You also replaced the original data directory with the snapshot.
breaks: [constraints]
after: |
  ssh controlplane "sudo rm -r /var/lib/etcd && sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/etcd 2>&1"
