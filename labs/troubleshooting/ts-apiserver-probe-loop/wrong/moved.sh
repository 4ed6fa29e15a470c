# You moved the API server to the probe's port, where clients cannot find it.
#breaks 1, constraints
ssh controlplane "sudo sed -i -e 's/--secure-port=6443/--secure-port=__PORT__/' -e 's/containerPort: 6443/containerPort: __PORT__/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
