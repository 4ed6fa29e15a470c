# Also stops etcd during the restore, and changes all three paths.
ssh controlplane "sudo mkdir /root/manifests; sudo sh -c 'mv /etc/kubernetes/manifests/*.yaml /root/manifests/'; sleep 30"
ssh controlplane "sudo etcdutl --data-dir /var/lib/__FOLDER__ snapshot restore /srv/backup/nightly.db 2>&1"
ssh controlplane "sudo sed -i -e 's,path: /var/lib/etcd$,path: /var/lib/__FOLDER__/,' -e 's,/var/lib/etcd$,/var/lib/__FOLDER__,' /root/manifests/etcd.yaml"
ssh controlplane "sudo sh -c 'mv /root/manifests/*.yaml /etc/kubernetes/manifests/'"
sleep 60
