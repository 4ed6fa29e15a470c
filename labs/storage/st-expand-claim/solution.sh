# Allow expansion in the StorageClass
# Do this first, or the API server rejects the larger request. The field also applies to existing PVCs.
#docs Expanding Persistent Volumes Claims
kubectl patch storageclass __CLASS__ -p '{"allowVolumeExpansion":true}'

# Increase the request of the PVC
# Change the value under `spec`, not the one under `status`.
kubectl patch pvc __CLAIM__ -n __SPACE__ -p '{"spec":{"resources":{"requests":{"storage":"__SIZE__"}}}}'

# Verify the class, the request and the Pod
# `kubectl get pvc` shows the capacity, which stays at `1Gi` until the resizer runs. Print the request instead.
kubectl get storageclass __CLASS__
#> (ALLOWVOLUMEEXPANSION)
kubectl get pvc __CLAIM__ -n __SPACE__ -o jsonpath='{.spec.resources.requests.storage}'
kubectl get pods -n __SPACE__
#> 1/1 +Running
