# The kubelet also loads kube-apiserver.yaml.bak, which still has the wrong port.
ssh controlplane "sudo sed -i.bak 's/port: __PORT__/port: probe-port/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
