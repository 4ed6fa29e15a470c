# Removes the override and restricts the http block instead.
kubectl get configmap tollgate-site -n __NS__ -o yaml | sed '/ssl_protocols/d' | kubectl replace -f -
kubectl get configmap tollgate-main -n __NS__ -o yaml | sed 's/TLSv1 TLSv1.1 //' | kubectl replace -f -
kubectl delete pods -n __NS__ -l app=tollgate
