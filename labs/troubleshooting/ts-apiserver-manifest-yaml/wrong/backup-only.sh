# The manifest has lost the new request timeout, which the backup lacks.
#breaks 2
ssh controlplane "sudo cp /root/kube-apiserver.yaml.before /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
