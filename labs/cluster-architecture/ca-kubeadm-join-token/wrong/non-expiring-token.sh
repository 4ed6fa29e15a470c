# You created a token that never expires.
#breaks constraints
ssh controlplane sudo kubeadm token create --ttl 0 > token
ssh __NODE__ sudo kubeadm reset --force
ssh __NODE__ sudo kubeadm join 172.30.1.2:6443 --token $(cat token) --discovery-token-unsafe-skip-ca-verification
kubectl wait --for=condition=Ready node/__NODE__ --timeout=90s
kubectl label node __NODE__ role=__ROLE__
