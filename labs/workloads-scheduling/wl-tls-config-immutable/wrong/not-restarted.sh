# You did not restart the Pods, which keep the old configuration.
#breaks 3
kubectl get configmap __CONF__ -n __NS__ -o yaml | sed 's/ssl_protocols .*;/ssl_protocols TLSv1.3;/' > conf.yaml
kubectl replace --force -f conf.yaml
