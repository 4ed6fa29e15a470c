# Export the ConfigMap, edit it and recreate it
# The data of an immutable ConfigMap cannot be edited. `replace --force` deletes it and creates it from the file, which still has `immutable: true`.
kubectl get configmap __CONF__ -n __NS__ -o yaml > conf.yaml
sed -i 's/ssl_protocols .*;/ssl_protocols TLSv1.3;/' conf.yaml
kubectl replace --force -f conf.yaml

# Stop all Pods, and then start new ones
# A kubelet caches an immutable ConfigMap while any Pod on its node uses it, so `rollout restart` would give the new Pods the old file.
kubectl scale deployment __APP__ -n __NS__ --replicas=0
kubectl wait pods -n __NS__ -l app=__APP__ --for=delete --timeout=1m
kubectl scale deployment __APP__ -n __NS__ --replicas=3
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
#> successfully rolled out

# Verify the ConfigMap, and the configuration in a new Pod
kubectl get configmap __CONF__ -n __NS__ -o yaml | grep immutable
kubectl exec deploy/__APP__ -n __NS__ -- grep -r ssl_protocols /etc/nginx/conf.d
#> ssl_protocols TLSv1.3;
