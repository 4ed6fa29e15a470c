# Nothing is repaired yet (etcd's --key-file still names a missing file); the backups, saved log and restarts are
# harmless.
kubectl get nodes
ssh controlplane
sudo cp -r /etc/kubernetes/manifests /tmp/manifests-backup
sudo crictl logs $(sudo crictl ps -a --name kube-apiserver -q | head -1) > /tmp/api.log 2>&1
sudo systemctl restart containerd kubelet
sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp/
sleep 25
sudo mv /tmp/kube-apiserver.yaml /etc/kubernetes/manifests/
sleep 40
exit
#finish
ssh controlplane sudo sed -i s/server-key.pem/server.key/ /etc/kubernetes/manifests/etcd.yaml
sleep 60
