# You changed only --data-dir. No host directory is mounted at that path, so the data is lost with the container.
#breaks 1, 2
ssh controlplane "sudo sed -i 's,--data-dir=/var/lib/etcd,--data-dir=/var/lib/etcd-old,' /etc/kubernetes/manifests/etcd.yaml"
sleep 60
