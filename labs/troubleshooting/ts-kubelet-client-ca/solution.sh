# Find out why the node is NotReady
# The kubelet does not report. Its journal shows that it exits because a certificate file is missing.
kubectl describe node __NODE__
#> ^ +(Ready +Unknown).*(Kubelet stopped.*)
ssh __NODE__ "sudo journalctl -u kubelet | grep 'command failed' | tail -1"
#> (open /etc/kubernetes/pki.*directory)

# Find the setting, and compare it with the files on the node
# The cluster CA is `ca.crt`. It signed the certificate with which the API server connects to the kubelet.
ssh __NODE__ sudo grep __TYPO__ /var/lib/kubelet/config.yaml
ssh __NODE__ ls /etc/kubernetes/pki

# Correct the path, and restart the kubelet
ssh __NODE__ "sudo sed -i 's,__TYPO__,ca.crt,' /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"

# Verify the node, kubectl logs and kubectl exec
# The setting must name the original `ca.crt`.
sleep 20
kubectl get node __NODE__
#> __NODE__ +Ready
kubectl logs lamp -n pier
kubectl exec lamp -n pier -- hostname
ssh __NODE__ sudo grep clientCAFile /var/lib/kubelet/config.yaml
