# The manifest is edited too early, so the snapshot replaces the empty database of a running etcd.
ssh controlplane "sudo sed -i 's|path: /var/lib/etcd$|path: /var/lib/__FOLDER__|' /etc/kubernetes/manifests/etcd.yaml; sleep 40"
ssh controlplane "sudo rm -r /var/lib/__FOLDER__; sudo etcdutl snapshot restore /srv/backup/nightly.db --data-dir /var/lib/__FOLDER__ 2>&1"
ssh controlplane "sudo sh -c 'mv /etc/kubernetes/manifests/*.yaml /root; sleep 30; mv /root/*.yaml /etc/kubernetes/manifests'"
sleep 90
