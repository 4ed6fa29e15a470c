# The CA file is still not mounted in the container.
#breaks 1
ssh controlplane "sudo sed -i 's,etcd/__KEY__,etcd/server.key,' /etc/kubernetes/manifests/etcd.yaml"
sleep 60
