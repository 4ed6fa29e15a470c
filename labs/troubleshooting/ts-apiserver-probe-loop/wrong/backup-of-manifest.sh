# You left kube-apiserver.yaml.bak in the manifest directory. The kubelet loads it too, and it still has the wrong port.
#breaks 1
ssh controlplane "sudo sed -i.bak 's/port: __PORT__/port: probe-port/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
