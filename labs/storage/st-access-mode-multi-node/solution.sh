# Look at the volumes
# The `local-path` volume of `hymns` is ReadWriteOnce (RWO). One volume of the class `__CLASS__` offers ReadWriteMany (RWX).
kubectl get pv
#> (ACCESS MODES|STORAGECLASS)

# Create a PVC with the access mode ReadWriteMany
#docs PersistentVolumeClaims
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: __CLAIM__
  namespace: __SPACE__
spec:
  accessModes:
  - ReadWriteMany
  resources:
    requests:
      storage: __SIZE__
  storageClassName: __CLASS__
EOF

# Point the Deployment's volume to the new PVC
# The mount refers to the volume's name, so it does not change.
kubectl patch deployment __APP__ -n __SPACE__ -p '
spec:
  template:
    spec:
      volumes:
      - name: hymns
        persistentVolumeClaim:
          claimName: __CLAIM__
'

# Verify that the PVC is bound, and that the replicas run on different nodes
# The access mode must be RWX, and the mount must be writable.
kubectl rollout status deployment __APP__ -n __SPACE__
#> successfully rolled out
kubectl get pvc __CLAIM__ -n __SPACE__
#> (STATUS|VOLUME|ACCESS MODES)\b
kubectl get pods -n __SPACE__ -o wide
#> (READY|STATUS)| {2}(NODE) {2}
kubectl describe deployment __APP__ -n __SPACE__
#> from \S+ \(r|ClaimName:|ReadOnly:
