# Export the class, edit it and recreate it
# `reclaimPolicy` is immutable, so `kubectl edit` would fail. The exported file keeps the parameters and the default annotation.
kubectl get storageclass __CLASS__ -o yaml > class.yaml
kubectl patch --local -f class.yaml -o yaml -p '
allowVolumeExpansion: true
reclaimPolicy: Retain
' | kubectl replace --force -f -

# Find the existing volumes of the class
# Two volumes belong to `__CLASS__`, and they still have the policy `Delete`.
kubectl get pv
#> (RECLAIM POLICY|STORAGECLASS)
scans=$(kubectl get pvc scans -n __NS__ -o jsonpath='{.spec.volumeName}')
labels=$(kubectl get pvc labels -n __NS__ -o jsonpath='{.spec.volumeName}')

# Change the policy of both volumes
#docs Changing the reclaim policy of a PersistentVolume
kubectl patch pv $scans -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
kubectl patch pv $labels -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'

# Verify the class and its volumes
kubectl get storageclass __CLASS__
#> (RECLAIMPOLICY|ALLOWVOLUMEEXPANSION)
kubectl get pv
#> (RECLAIM POLICY|STORAGECLASS)
