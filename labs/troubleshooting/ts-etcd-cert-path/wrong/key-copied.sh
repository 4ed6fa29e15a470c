# You copied the key to the misspelled path and overwrote the cluster CA with the etcd CA.
#breaks 1, constraints
ssh controlplane "cd /etc/kubernetes/pki; sudo cp etcd/server.key etcd/__KEY__; sudo cp etcd/ca.crt ca.crt"
sleep 120
