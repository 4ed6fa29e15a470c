# You replaced the cluster CA with a new one, which has not signed any client certificate.
#breaks 2, constraints
ssh controlplane "sudo openssl req -x509 -newkey rsa:2048 -nodes -keyout /tmp/new.key -out /etc/kubernetes/pki/ca.crt -subj /CN=kubernetes"
ssh controlplane "sudo sed -i -e 's,etcd/__KEY__,etcd/server.key,' -e 's,pki/ca.crt,pki/etcd/ca.crt,' /etc/kubernetes/manifests/etcd.yaml"
sleep 120
