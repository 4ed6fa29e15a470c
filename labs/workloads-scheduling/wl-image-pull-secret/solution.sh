# Create the image pull Secret
kubectl create secret docker-registry __SECRET__ -n __NS__ --docker-server=registry.lab --docker-username=__USER__ --docker-password=__USER__-pull-7c1f

# Add it to the ServiceAccount
# Every new Pod that uses the ServiceAccount then gets the Secret.
#docs Add image pull secret to service account
kubectl patch serviceaccount __ACCOUNT__ -n __NS__ -p '{"imagePullSecrets":[{"name":"__SECRET__"}]}'

# Replace the Pods
# `imagePullSecrets` is copied into a Pod only when the Pod is created, so the existing Pods would keep failing.
kubectl rollout restart deployment __APP__ -n __NS__

# Verify that both replicas are available
kubectl rollout status deployment __APP__ -n __NS__ --timeout=90s
#> successfully rolled out
kubectl get deployment __APP__ -n __NS__
#> 2/2
