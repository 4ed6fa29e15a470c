# Find out why the node is NotReady
# The kubelet runs, but its reports do not arrive. Its journal shows that it cannot connect to port __PORT__.
kubectl describe node __NODE__
#> ^ +(Ready +Unknown).*(Kubelet stopped.*)
ssh __NODE__ "sudo journalctl -u kubelet | tail"
#> (dial tcp \S+ connect: connection refused)

# Compare the kubelet's kubeconfig with the API server's address
ssh __NODE__ sudo grep server: /etc/kubernetes/kubelet.conf
kubectl cluster-info
#> control plane

# Correct the port, and restart the kubelet
# The kubelet reads its kubeconfig only at startup.
ssh __NODE__ "sudo sed -i 's,:__PORT__,:6443,' /etc/kubernetes/kubelet.conf && sudo systemctl restart kubelet"

# Verify that the node is Ready
sleep 20
kubectl get node __NODE__
#> __NODE__ +Ready
