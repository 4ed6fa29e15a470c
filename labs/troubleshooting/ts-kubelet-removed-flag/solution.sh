# Find out why the node is NotReady
# The kubelet does not report. Its journal shows that the new version rejects a flag.
kubectl describe node node01
#> ^ +(Ready +Unknown).*(Kubelet stopped.*)
ssh node01 "sudo journalctl -u kubelet | tail"
#> (failed to parse.*pod-infra-container-image)

# Find the file that sets the flag
# The unit takes the kubelet's flags from environment files.
ssh node01 "systemctl cat kubelet | grep EnvironmentFile"
ssh node01 sudo cat /var/lib/kubelet/kubeadm-flags.env

# Remove only that flag, and restart the kubelet
# systemd reads an environment file at every start, so `daemon-reload` is not needed.
ssh node01 "sudo sed -i 's, --pod-infra-container-image=[^ ]*,,' /var/lib/kubelet/kubeadm-flags.env && sudo systemctl restart kubelet"

# Verify that the kubelet runs with its other flags and starts at boot
sleep 20
ssh node01 "ps -ef | grep kubelet"
#> (--node-ip=\S+ --max-pods=\d+)
ssh node01 systemctl is-enabled kubelet
kubectl get node node01
#> node01 +Ready
