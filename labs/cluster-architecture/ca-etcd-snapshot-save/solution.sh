# Find the endpoint and the certificates of etcd
ssh controlplane sudo grep -e file= -e listen-client /etc/kubernetes/manifests/etcd.yaml
#> --(?:cert-file|key-file|trusted-ca-file|listen-client)

# Save the snapshot
#docs Snapshot using etcdctl options
ssh controlplane "sudo etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /srv/backup/__NAME__.db 2>&1"
#> ^Snapshot saved

# Read the revision of the snapshot
# `etcdutl` works on the file, so it needs no certificates.
ssh controlplane sudo etcdutl snapshot status /srv/backup/__NAME__.db -w table

# Write the revision
# Without `-w table`, it is the second comma-separated field. You can also copy the number. The directory belongs to root, so use `sudo tee`.
ssh controlplane "sudo etcdutl snapshot status /srv/backup/__NAME__.db | cut -d, -f2 | tr -d ' ' | sudo tee /srv/backup/revision.txt"

# Verify the snapshot and its revision
# The file must have the number in the column REVISION.
ssh controlplane sudo etcdutl snapshot status /srv/backup/__NAME__.db -w table
ssh controlplane sudo cat /srv/backup/revision.txt
