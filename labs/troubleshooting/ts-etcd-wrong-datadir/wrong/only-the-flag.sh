# You changed only --data-dir. No host directory is mounted at that path, so the data is lost with the container.
ssh controlplane "sudo sed -i 's,--data-dir=/var/lib/etcd,--data-dir=/var/lib/etcd-old,' /etc/kubernetes/manifests/etcd.yaml"
sleep 60
