# You also changed the port that clients inside the cluster use.
kubectl get configmap kubeadm-config -n kube-system -o yaml > config.yaml
sed -i 's/^    apiServer:$/&\n      extraArgs:\n      - name: service-node-port-range\n        value: 30000-__LAST__/' config.yaml
kubectl replace -f config.yaml
ssh controlplane "sudo sed -i 's/^    - --service-cluster-ip-range.*/&\n    - --service-node-port-range=30000-__LAST__/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
kubectl patch service lamps -n signals -p '{"spec":{"ports":[{"port":80,"nodePort":__PORT__}]}}'
kubectl patch service lamps -n signals --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":__PORT__}]'
