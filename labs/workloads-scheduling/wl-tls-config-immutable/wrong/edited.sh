# You tried to patch the immutable ConfigMap, so the restart changes nothing.
#breaks 1
kubectl patch configmap __CONF__ -n __NS__ --type=merge -p '{"immutable":false}'
kubectl rollout restart deployment __APP__ -n __NS__
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
