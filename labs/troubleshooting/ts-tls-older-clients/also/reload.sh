# Waits for the kubelet to update the volume, and reloads NGINX.
kubectl get configmap tollgate-site -n __NS__ -o yaml | sed 's/ssl_protocols TLSv1.3/ssl_protocols TLSv1.2 TLSv1.3/' | kubectl replace -f -
sleep 90
kubectl exec -n __NS__ deployment/tollgate -- nginx -s reload 2>&1
