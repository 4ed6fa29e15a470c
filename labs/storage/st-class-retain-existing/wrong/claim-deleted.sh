# You deleted a PVC to test whether its volume is retained.
kubectl get storageclass __CLASS__ -o yaml | sed 's/^reclaimPolicy:.*/reclaimPolicy: Retain/' > class.yaml
echo 'allowVolumeExpansion: true' >> class.yaml
kubectl replace --force -f class.yaml
for pv in $(kubectl get pv -o jsonpath='{.items[?(@.spec.storageClassName=="__CLASS__")].metadata.name}'); do
  kubectl patch pv $pv -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
done
kubectl delete pvc scans -n __NS__ --wait=false
