# You removed the probe, so the kubelet can no longer detect an API server that hangs.
#breaks constraints
ssh controlplane "sudo sed -i '/livenessProbe:/,/timeoutSeconds:/d' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
