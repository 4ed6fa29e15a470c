kubectl get configmaps -n __NS__ -o yaml | grep ssl_protocols
kubectl get configmap tollgate-site -n __NS__ -o yaml | sed 's/ssl_protocols TLSv1.3/ssl_protocols TLSv1.2 TLSv1.3/' | kubectl replace -f -
kubectl rollout restart deployment tollgate -n __NS__
kubectl rollout status deployment tollgate -n __NS__
