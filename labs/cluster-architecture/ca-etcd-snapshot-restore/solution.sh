# Stop the API server, the controller manager and the scheduler
# They cache objects, so an API server that keeps running can list the old data for minutes after the restore.
ssh controlplane "sudo mv /etc/kubernetes/manifests/kube-*.yaml /etc/kubernetes/"
sleep 20

# Restore the snapshot to the new directory
# `etcdutl` works on files, so it needs no certificates and does not affect the running etcd.
#docs Restoring an etcd cluster
ssh controlplane "sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/__FOLDER__ 2>&1"

# Find the data directory in the manifest
# `--data-dir` and `mountPath` are paths inside the container. Only the last line, the `hostPath`, is a path on the node.
ssh controlplane sudo grep /var/lib/etcd /etc/kubernetes/manifests/etcd.yaml

# Point the hostPath to the restored data
# The kubelet restarts etcd when the file changes.
ssh controlplane "sudo sed -i 's,path: /var/lib/etcd$,path: /var/lib/__FOLDER__,' /etc/kubernetes/manifests/etcd.yaml"
sleep 20

# Start the components again, and restart the kubelet
# Do this when `sudo crictl ps` shows the new etcd container. Each kubelet has a cache too, so on a real cluster, restart it on every node.
ssh controlplane "sudo mv /etc/kubernetes/kube-*.yaml /etc/kubernetes/manifests/"
ssh controlplane sudo systemctl restart kubelet

# Verify that the control plane runs, and that the namespace is back
sleep 60
ssh controlplane kubectl get pods -n kube-system -l tier=control-plane
#> (READY|STATUS)
ssh controlplane kubectl get deployments -n archive
#> shelves
ssh controlplane sudo grep /var/lib/ /etc/kubernetes/manifests/etcd.yaml
