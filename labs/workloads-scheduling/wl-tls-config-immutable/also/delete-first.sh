# Replaces the Pods first, so that the new ones wait for the ConfigMap, and sets immutable last.
kubectl get configmap __CONF__ -n __NS__ -o jsonpath='{.data.default\.conf}' | sed 's/ssl_protocols .*;/ssl_protocols TLSv1.3;/' > default.conf
kubectl delete configmap __CONF__ -n __NS__
kubectl scale deployment __APP__ -n __NS__ --replicas=0
kubectl wait pods -n __NS__ -l app=__APP__ --for=delete --timeout=1m
kubectl scale deployment __APP__ -n __NS__ --replicas=3
kubectl create configmap __CONF__ -n __NS__ --from-file=default.conf --from-literal=owner=watch-of-__NS__
kubectl patch configmap __CONF__ -n __NS__ --type=merge -p '{"immutable":true}'
