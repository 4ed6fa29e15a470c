# The kubelet also loads etcd.yaml.bak, so etcd keeps using the empty directory.
ssh controlplane "sudo sed -i.bak 's,path: /var/lib/__FOLDER__$,path: /var/lib/etcd,' /etc/kubernetes/manifests/etcd.yaml"
sleep 60
