# You restored the backup, which loses the new request timeout.
#breaks 2
ssh controlplane "sudo cp /root/kube-apiserver.yaml.before /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
