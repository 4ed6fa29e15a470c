# Create the StorageClass
# `Retain` keeps a volume after its PVC is deleted. These fields are at the top level: a StorageClass has no `spec`.
#docs StorageClass objects
kubectl apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: __CLASS__
provisioner: rancher.io/local-path
reclaimPolicy: Retain
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
EOF

# Create the PVC
# With `WaitForFirstConsumer`, it stays `Pending` until a Pod uses it. Do not wait for it to bind.
#docs PersistentVolumeClaims
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: __CLAIM__
  namespace: __SPACE__
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: __SIZE__
  storageClassName: __CLASS__
EOF

# Replace the emptyDir volume with the PVC
# Keep the volume's name, so that the mount at `__MOUNT__` still refers to it. See `kubectl explain pod.spec.volumes.persistentVolumeClaim`.
kubectl patch deployment diary -n __SPACE__ -p '
spec:
  template:
    spec:
      volumes:
      - name: pages
        emptyDir: null
        persistentVolumeClaim:
          claimName: __CLAIM__
'

# Verify the class, the volume and the mount
# Compare the three settings of the class and the mount path with the task.
kubectl get storageclass __CLASS__
#> (RECLAIMPOLICY|VOLUMEBINDINGMODE|ALLOWVOLUMEEXPANSION)
kubectl rollout status deployment diary -n __SPACE__
#> successfully rolled out
kubectl get pv
#> (Retain) +(Bound)
kubectl describe deployment diary -n __SPACE__
#> from \S+ \(r|ClaimName:|ReadOnly:
