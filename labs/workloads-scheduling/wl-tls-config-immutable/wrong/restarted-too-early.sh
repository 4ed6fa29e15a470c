# You restarted the Pods before replacing the ConfigMap. A subPath mount is never updated.
#breaks 3
kubectl rollout restart deployment __APP__ -n __NS__
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
kubectl get configmap __CONF__ -n __NS__ -o yaml | sed 's/ssl_protocols .*;/ssl_protocols TLSv1.3;/' > conf.yaml
kubectl replace --force -f conf.yaml
