# Reproduce the error
# A server-side dry run passes through admission without creating anything. The API server cannot reach a webhook of `__ADDON__`.
kubectl run test-webhook -n bakery --image=nginx:1.29 --dry-run=server 2>&1
#> (failed calling webhook \S+).*(service \S+ not found)

# Find the add-on's webhook configurations
# They are cluster-scoped, so deleting the namespace left them behind. Two refer to `__ADDON__-system`, and the third belongs to another add-on.
kubectl get mutatingwebhookconfigurations,validatingwebhookconfigurations -o yaml
#> ^  kind:|^    name: (?:__MUTATING__|__VALIDATING__|__OTHER__)|^ +(?:namespace|url):

# Delete both configurations
kubectl delete mutatingwebhookconfiguration __MUTATING__
kubectl delete validatingwebhookconfiguration __VALIDATING__

# Scale the Deployment
kubectl scale deployment ovens -n bakery --replicas=__COUNT__

# Verify that the new Pods were created
sleep 15
kubectl get deployment ovens -n bakery
#> __COUNT__/__COUNT__
