# You changed only the certificates, so the API server still connects to the members that were shut down.
#breaks 1
ssh controlplane "sudo sed -i -e 's,__FOLDER__/ca.crt,etcd/ca.crt,' -e 's,__FOLDER__/client,apiserver-etcd-client,' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
