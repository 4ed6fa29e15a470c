# You deleted the PVC, which stays Terminating only as long as the Pod uses it.
kubectl patch storageclass __CLASS__ -p '{"allowVolumeExpansion":true}'
kubectl patch pvc __CLAIM__ -n __SPACE__ -p '{"spec":{"resources":{"requests":{"storage":"__SIZE__"}}}}'
kubectl get pvc __CLAIM__ -n __SPACE__ -o jsonpath='{.spec.resources.requests.storage} requested, {.status.capacity.storage} provisioned{"\n"}'
kubectl delete pvc __CLAIM__ -n __SPACE__ --wait=false
