# Restore the snapshot to the new directory
# `etcdutl` works on files, so it needs no certificates and does not affect the running etcd.
#docs Restoring an etcd cluster
ssh controlplane "sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/__FOLDER__ 2>&1"

# Find the data directory in the manifest
# `--data-dir` and `mountPath` are paths inside the container. Only the last line, the `hostPath`, is a path on the node.
ssh controlplane sudo grep /var/lib/etcd /etc/kubernetes/manifests/etcd.yaml

# Point the hostPath to the restored data
# The kubelet restarts etcd when the file changes. kubectl fails in the meantime.
ssh controlplane "sudo sed -i 's,path: /var/lib/etcd$,path: /var/lib/__FOLDER__,' /etc/kubernetes/manifests/etcd.yaml"

# Verify that the control plane runs, and that the namespace is back
sleep 60
ssh controlplane kubectl get pods -n kube-system -l tier=control-plane
#> (READY|STATUS)
ssh controlplane kubectl get deployments -n archive
#> shelves
