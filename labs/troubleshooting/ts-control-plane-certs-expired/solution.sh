# Read the error, and check the certificates
# `kubeadm certs` works without the API server. `<invalid>` marks an expired certificate.
kubectl get nodes 2>&1
#> ^Unable.*(x509: certificate has expired[^:]*)
ssh controlplane sudo kubeadm certs check-expiration 2>&1
#> ^((?:CERTIFICATE  |admin.conf |apiserver |etcd-server |scheduler.conf ).*(?:RESIDUAL TIME|<invalid>))

# Renew all certificates
#docs Manual certificate renewal
ssh controlplane sudo kubeadm certs renew all 2>&1
#> ^(Done renewing certificates.*etcd)

# Restart the control plane components
# Renewal only writes files. The kubelet stops the static Pods when their manifests disappear, and starts them when they return.
ssh controlplane sudo mv /etc/kubernetes/manifests /root/
sleep 30
ssh controlplane sudo mv /root/manifests /etc/kubernetes/

# Replace the user's kubeconfig
# It is a copy of the old `admin.conf`, with the expired client certificate.
ssh controlplane 'sudo cp /etc/kubernetes/admin.conf ~/.kube/config'
ssh controlplane 'sudo chown candidate:candidate ~/.kube/config'

# Verify the certificates, the components and the user's access
sleep 60
ssh controlplane sudo kubeadm certs check-expiration 2>&1
#> ^((?:CERTIFICATE  |admin.conf |apiserver |etcd-server |scheduler.conf ).*(?:RESIDUAL TIME|364d))
ssh controlplane kubectl get pods -n kube-system -l tier=control-plane
#> (READY|STATUS)
ssh controlplane 'ls -l ~/.kube/config'
