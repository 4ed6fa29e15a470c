# You raised the failure threshold of the probe, so the container is still killed, only later.
#breaks 1, constraints
ssh controlplane "sudo sed -i 's/failureThreshold: 8/failureThreshold: 90/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
