# Find the volume, its reclaim policy and its class
kubectl get pv
#> \b(RECLAIM POLICY|CLAIM|STORAGECLASS)\b
volume=$(kubectl get pvc annals -n __OLD__ -o jsonpath='{.spec.volumeName}')

# Set the policy to Retain before you delete anything
#docs Changing the reclaim policy of a PersistentVolume
kubectl patch pv $volume -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'

# Delete the Deployment, and then the PVC
# A PVC stays `Terminating` as long as a Pod uses it.
kubectl delete deployment chronicle -n __OLD__
kubectl delete pvc annals -n __OLD__

# Make the volume available again
# It is now `Released`, and its `claimRef` prevents any other PVC from binding to it.
kubectl patch pv $volume --type=json -p '[{"op": "remove", "path": "/spec/claimRef"}]'

# Create a PVC that names the volume and its class
# `kubectl explain pvc.spec` lists the other fields.
#docs Reserving a PersistentVolume
kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: archive
  namespace: __NEW__
spec:
  storageClassName: local-path
  volumeName: $volume
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: __SIZE__
EOF

# Verify that the same volume is bound to the new PVC
# There must be one volume with the policy `Retain`, and nothing left in `__OLD__`.
sleep 15
kubectl get pv
#> (RECLAIM POLICY|STATUS|CLAIM)\b
kubectl get deployments,pvc -n __OLD__ 2>&1
