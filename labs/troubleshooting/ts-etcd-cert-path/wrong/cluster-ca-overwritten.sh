# You overwrote the cluster CA with the etcd CA, so the API server rejects every client certificate.
#breaks 2, constraints
ssh controlplane "cd /etc/kubernetes/pki; sudo cp etcd/ca.crt ca.crt"
ssh controlplane "sudo sed -i -e 's,etcd/__KEY__,etcd/server.key,' -e 's,pki/ca.crt,pki/etcd/ca.crt,' /etc/kubernetes/manifests/etcd.yaml"
sleep 120
