# etcd's --key-file was changed to server.crt (the certificate) instead of server.key.
ssh controlplane
sudo -i
crictl logs $(crictl ps -a --name etcd -q | head -1) 2>&1 | tail -1
ls /etc/kubernetes/pki/etcd
sed -i 's/server-key.pem/server.crt/' /etc/kubernetes/manifests/etcd.yaml
sleep 60
exit
exit
