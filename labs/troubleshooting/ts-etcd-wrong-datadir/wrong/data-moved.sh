# The data is recovered, but it is no longer in /var/lib/etcd.
#breaks 2
ssh controlplane "sudo mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 20; sudo rm -r /var/lib/__FOLDER__; sudo mv /var/lib/etcd /var/lib/__FOLDER__"
ssh controlplane "sudo mv /root/etcd.yaml /etc/kubernetes/manifests/"
sleep 60
