# The restore and the etcd manifest are right, but kube-controller-manager.yaml and kube-scheduler.yaml were not moved
# back from /root/parked.
ssh controlplane
sudo -i
mkdir /root/parked
mv /etc/kubernetes/manifests/*.yaml /root/parked/
sleep 30
etcdutl snapshot restore /srv/backup/nightly.db --data-dir=/var/lib/etcd-nightly
sed -i 's#/var/lib/etcd#/var/lib/etcd-nightly#' /root/parked/etcd.yaml
mv /root/parked/etcd.yaml /etc/kubernetes/manifests/
sleep 20
mv /root/parked/kube-apiserver.yaml /etc/kubernetes/manifests/
sleep 60
exit
exit
kubectl get all -n archive
