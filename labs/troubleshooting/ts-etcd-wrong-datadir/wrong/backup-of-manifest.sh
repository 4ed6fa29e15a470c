# You left etcd.yaml.bak in the manifest directory. The kubelet loads it too, so etcd keeps using the empty directory.
#breaks 1, 2
ssh controlplane "sudo sed -i.bak 's,path: /var/lib/__FOLDER__$,path: /var/lib/etcd,' /etc/kubernetes/manifests/etcd.yaml"
sleep 60
