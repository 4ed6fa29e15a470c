# You did not delete the Deployment, so the old PVC stays in Terminating.
volume=$(kubectl get pvc annals -n __OLD__ -o jsonpath='{.spec.volumeName}')
class=$(kubectl get pv "$volume" -o jsonpath='{.spec.storageClassName}')
kubectl patch pv "$volume" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
kubectl delete pvc annals -n __OLD__ --wait=false
kubectl patch pv "$volume" --type=json -p '[{"op": "remove", "path": "/spec/claimRef"}]'
kubectl apply -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: archive
  namespace: __NEW__
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: $class
  volumeName: $volume
  resources:
    requests: {storage: __SIZE__}
EOF
kubectl wait pvc archive -n __NEW__ --for=jsonpath='{.status.phase}'=Bound --timeout=1m
