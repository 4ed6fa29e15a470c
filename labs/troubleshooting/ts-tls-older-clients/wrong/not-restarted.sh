# You did not restart NGINX, which keeps the configuration that it loaded at startup.
#breaks 2
kubectl get configmap tollgate-site -n __NS__ -o yaml | sed 's/ssl_protocols TLSv1.3/ssl_protocols TLSv1.2 TLSv1.3/' | kubectl replace -f -
