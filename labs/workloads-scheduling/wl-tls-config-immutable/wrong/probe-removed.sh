# You also removed a probe from the container, which must stay as it was.
kubectl get configmap __CONF__ -n __NS__ -o yaml | sed 's/ssl_protocols .*;/ssl_protocols TLSv1.3;/' > conf.yaml
kubectl replace --force -f conf.yaml
kubectl rollout restart deployment __APP__ -n __NS__
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
kubectl patch deployment __APP__ -n __NS__ --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
