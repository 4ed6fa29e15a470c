# You disabled client certificate authentication, so etcd accepts any client.
#breaks 1, constraints
ssh controlplane "sudo sed -i -e 's,etcd/__KEY__,etcd/server.key,' -e '/- --trusted-ca-file/d' -e '/- --client-cert-auth/d' /etc/kubernetes/manifests/etcd.yaml"
sleep 120
