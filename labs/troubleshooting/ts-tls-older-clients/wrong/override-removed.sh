# You removed the server's override, so it inherits TLS 1.0 and TLS 1.1 from the http block.
#breaks 1
kubectl get configmap tollgate-site -n __NS__ -o yaml | sed '/ssl_protocols/d' | kubectl replace -f -
kubectl rollout restart deployment tollgate -n __NS__
kubectl rollout status deployment tollgate -n __NS__
