# Stops etcd first and deletes the new, empty data directory.
ssh controlplane "sudo mv /etc/kubernetes/manifests/kube-*.yaml /etc/kubernetes/"
sleep 20
ssh controlplane "sudo mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 20; sudo rm -r /var/lib/__FOLDER__"
ssh controlplane "sudo sed -i 's,/var/lib/__FOLDER__,/var/lib/etcd/,' /root/etcd.yaml; sudo mv /root/etcd.yaml /etc/kubernetes/manifests/"
sleep 20
ssh controlplane "sudo mv /etc/kubernetes/kube-*.yaml /etc/kubernetes/manifests/"
ssh controlplane sudo systemctl restart kubelet
sleep 60
