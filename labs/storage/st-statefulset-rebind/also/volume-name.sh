# Alternative: Remove the whole `claimRef` from both volumes, and create the two PVCs with `volumeName` before the
# StatefulSet, which then uses them. This takes longer, but also works if the old references are lost or the StatefulSet
# gets a new name.
kubectl patch pv __FIRST__ --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
kubectl patch pv __SECOND__ --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-gazetteer-0
  namespace: __NS__
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: shelves
  volumeName: __FIRST__
  resources:
    requests: {storage: 1Gi}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-gazetteer-1
  namespace: __NS__
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: shelves
  volumeName: __SECOND__
  resources:
    requests: {storage: 1Gi}
EOF
kubectl apply -f gazetteer.yaml
