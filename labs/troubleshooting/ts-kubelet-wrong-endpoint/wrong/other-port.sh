# You moved the API server to the wrong port, which breaks all other clients.
#breaks constraints
ssh controlplane "sudo sed -i 's,--secure-port=6443,--secure-port=__PORT__,' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
