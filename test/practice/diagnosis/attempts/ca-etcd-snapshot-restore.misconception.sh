# The restore is right, but only --data-dir was changed in etcd.yaml; the hostPath and mount still name /var/lib/etcd,
# so etcd does not see the restored data.
ssh controlplane
sudo -i
cp /etc/kubernetes/manifests/etcd.yaml /root/etcd.yaml.orig
etcdutl snapshot status /srv/backup/nightly.db -w table
etcdutl --data-dir /var/lib/etcd-nightly snapshot restore /srv/backup/nightly.db
sed -i 's#--data-dir=/var/lib/etcd#--data-dir=/var/lib/etcd-nightly#' /etc/kubernetes/manifests/etcd.yaml
systemctl restart kubelet
sleep 90
exit
exit
kubectl get ns
