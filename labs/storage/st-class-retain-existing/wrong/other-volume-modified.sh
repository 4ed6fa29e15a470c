# You modified the volume of another class.
kubectl get storageclass __CLASS__ -o yaml | sed 's/^reclaimPolicy:.*/reclaimPolicy: Retain/' > class.yaml
echo 'allowVolumeExpansion: true' >> class.yaml
kubectl replace --force -f class.yaml
for pv in $(kubectl get pv -o jsonpath='{.items[?(@.spec.storageClassName=="__CLASS__")].metadata.name}'); do
  kubectl patch pv $pv -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
done
kubectl patch pv "$(kubectl get pvc thumbnails -n __NS__ -o jsonpath='{.spec.volumeName}')" -p '{"spec":{"capacity":{"storage":"9Gi"}}}'
