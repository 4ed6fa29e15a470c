# Find out why the node is NotReady
# The kubelet does not report. Its journal shows that it exits because its client certificate has expired.
kubectl describe node __NODE__
#> ^ +(Ready +Unknown).*(Kubelet stopped.*)
ssh __NODE__ "sudo journalctl -u kubelet | tail"
#> (client certificate in \S+ is expired)
#> (unable to load bootstrap kubeconfig)

# Inspect the certificate
# The new certificate needs the same organization (O) and common name (CN).
ssh __NODE__ sudo openssl x509 -noout -subject -enddate -in /var/lib/kubelet/pki/kubelet-client-current.pem

# Generate a kubeconfig with a new certificate
# Only the control plane node has the CA key. The nodes cannot connect to each other with SSH, so copy the file through the base host.
#docs Kubelet client certificate rotation fails
ssh controlplane "sudo kubeadm kubeconfig user --org system:nodes --client-name system:node:__NODE__ > kubelet.conf" 2>&1
scp controlplane:kubelet.conf .
scp kubelet.conf __NODE__:

# Install it, delete the expired certificate, and restart the kubelet
# The new file embeds a certificate that is valid for one year. Outside the exam, point it to `kubelet-client-current.pem` again afterward, so that it follows the rotation.
ssh __NODE__ sudo cp kubelet.conf /etc/kubernetes/kubelet.conf
ssh __NODE__ sudo rm /var/lib/kubelet/pki/kubelet-client-current.pem
ssh __NODE__ sudo systemctl restart kubelet

# Verify the kubelet's identity and the node's status
sleep 20
ssh __NODE__ sudo kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami
#> Username|Groups
kubectl get node __NODE__
#> __NODE__ +Ready
