# You changed only the StorageClass, so the existing volumes keep the policy Delete.
#breaks 2
kubectl get storageclass __CLASS__ -o yaml | sed 's/^reclaimPolicy:.*/reclaimPolicy: Retain/' > class.yaml
echo 'allowVolumeExpansion: true' >> class.yaml
kubectl replace --force -f class.yaml
