# You also changed the session affinity of the Service, which must stay as it was.
kubectl get configmap kubeadm-config -n kube-system -o yaml > config.yaml
sed -i 's/^    apiServer:$/&\n      extraArgs:\n      - name: service-node-port-range\n        value: 30000-__LAST__/' config.yaml
kubectl replace -f config.yaml
ssh controlplane "sudo sed -i 's/^    - --service-cluster-ip-range.*/&\n    - --service-node-port-range=30000-__LAST__/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
kubectl patch service lamps -n signals -p '{"spec":{"ports":[{"port":80,"nodePort":__PORT__}]}}'
kubectl patch service lamps -n signals -p '{"spec":{"sessionAffinity":"ClientIP"}}'
