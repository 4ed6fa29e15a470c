# You triggered the rollout by changing the image instead of restarting the Deployment.
kubectl get configmap __CONF__ -n __NS__ -o yaml | sed 's/ssl_protocols .*;/ssl_protocols TLSv1.3;/' > conf.yaml
kubectl replace --force -f conf.yaml
kubectl set image deployment __APP__ -n __NS__ nginx=nginx:1.28
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
