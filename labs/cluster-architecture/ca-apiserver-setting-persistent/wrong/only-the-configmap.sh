# You changed only the kubeadm ConfigMap, so the running API server keeps the default range and rejects the port.
kubectl get configmap kubeadm-config -n kube-system -o yaml > config.yaml
sed -i 's/^    apiServer:$/&\n      extraArgs:\n      - name: service-node-port-range\n        value: 30000-__LAST__/' config.yaml
kubectl replace -f config.yaml
kubectl patch service lamps -n signals -p '{"spec":{"ports":[{"port":80,"nodePort":__PORT__}]}}'
