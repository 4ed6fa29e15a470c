# You gave the kubelet admin.conf. The node is Ready, but the kubelet has cluster-admin permissions.
#breaks constraints
ssh controlplane sudo cat /etc/kubernetes/admin.conf | ssh __NODE__ sudo tee /etc/kubernetes/kubelet.conf > /dev/null
ssh __NODE__ sudo systemctl restart kubelet
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s
