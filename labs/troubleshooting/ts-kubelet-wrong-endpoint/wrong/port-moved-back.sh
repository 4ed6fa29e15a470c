# You moved the API server to the kubelet's port and back, so the node is Ready only until its Lease expires.
#breaks 1
ssh controlplane "sudo sed -i 's,--secure-port=6443,--secure-port=__PORT__,' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
ssh controlplane "sudo sed -i 's,--secure-port=__PORT__,--secure-port=6443,' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 20
