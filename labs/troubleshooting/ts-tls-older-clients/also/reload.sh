# Alternative: Wait until the kubelet has updated the mounted file, and run `nginx -s reload` with `kubectl exec`. This keeps the Pod and its connections, but takes a minute or more and does not work for `subPath` mounts.
kubectl get configmap tollgate-site -n __NS__ -o yaml | sed 's/ssl_protocols TLSv1.3/ssl_protocols TLSv1.2 TLSv1.3/' | kubectl replace -f -
sleep 90
kubectl exec -n __NS__ deployment/tollgate -- nginx -s reload 2>&1
