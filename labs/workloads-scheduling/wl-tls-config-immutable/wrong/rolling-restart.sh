# You used a rolling restart. Each new Pod started beside an old one, and got the kubelet's cached copy of the ConfigMap.
#breaks 3
kubectl get configmap __CONF__ -n __NS__ -o yaml | sed 's/ssl_protocols .*;/ssl_protocols TLSv1.3;/' > conf.yaml
kubectl replace --force -f conf.yaml
kubectl rollout restart deployment __APP__ -n __NS__
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
