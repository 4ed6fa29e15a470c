# You edited the capacity of the PersistentVolume, which does not resize the storage.
#breaks 2
kubectl patch storageclass __CLASS__ -p '{"allowVolumeExpansion":true}'
volume=$(kubectl get pvc __CLAIM__ -n __SPACE__ -o jsonpath='{.spec.volumeName}')
kubectl patch pv "$volume" -p '{"spec":{"capacity":{"storage":"__SIZE__"}}}'
