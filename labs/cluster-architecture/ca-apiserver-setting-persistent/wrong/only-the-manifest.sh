# You changed only the static Pod manifest, so the next upgrade discards the flag.
#breaks 2
ssh controlplane "sudo sed -i 's/^    - --service-cluster-ip-range.*/&\n    - --service-node-port-range=30000-__LAST__/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
kubectl patch service lamps -n signals -p '{"spec":{"ports":[{"port":80,"nodePort":__PORT__}]}}'
