# Find out why the PVC is Pending
kubectl describe pvc __CLAIM__ -n __SPACE__
#> ^(?:StorageClass|VolumeMode):
#> (storageclass.* not found)

# Compare it with the volumes
# They have the class `shelf`, not `shelves`, and the mode `Filesystem`, not `Block`. The smallest one that offers ReadWriteMany (RWX) is `shelf-c`.
kubectl get pv -o wide
#> (CAPACITY|ACCESS MODES|STORAGECLASS|VOLUMEMODE)

# Recreate the PVC
# The class and the volume mode are immutable. A Pod that is not scheduled yet does not block the deletion.
#docs PersistentVolumeClaims
kubectl delete pvc __CLAIM__ -n __SPACE__
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: __CLAIM__
  namespace: __SPACE__
spec:
  accessModes:
  - ReadWriteMany
  volumeMode: Filesystem
  resources:
    requests:
      storage: __SIZE__
  storageClassName: shelf
EOF

# Verify that the PVC is bound to shelf-c, and that the Pod runs
sleep 20
kubectl get pvc __CLAIM__ -n __SPACE__
#> (Bound) +(shelf-c) +(\S+) +(RWX)
kubectl get pod reader -n __SPACE__
#> 1/1 +Running
