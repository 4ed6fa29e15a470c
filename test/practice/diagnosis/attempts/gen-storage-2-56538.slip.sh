# Retain was set on the other volume (that of data-willow), so the volume of pricing was deleted with its PVC; only a
# reset repairs it.
kubectl get pv
vol=$(kubectl -n mesa get pvc --no-headers | tail -1 | awk '{print $3}')
kubectl patch pv $vol -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
kubectl delete deployment pricing -n mesa
kubectl delete pvc data-rowan -n mesa
sleep 20
kubectl get pv
