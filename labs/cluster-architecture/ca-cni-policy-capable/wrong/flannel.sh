# You installed Flannel, which does not enforce NetworkPolicies.
#breaks 1
ssh controlplane sed -i s,10.244.0.0/16,10.120.0.0/16, /opt/network/kube-flannel.yml
ssh controlplane kubectl apply -f /opt/network/kube-flannel.yml
kubectl wait --for=condition=Ready nodes --all --timeout=120s
