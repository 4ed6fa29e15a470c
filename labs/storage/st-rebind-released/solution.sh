# Look at the volume
# It still refers to the deleted PVC, and it has no storage class.
kubectl get pv __DISK__
#> \b(CAPACITY|STATUS|CLAIM|STORAGECLASS)\b

# Remove the reference to the deleted PVC
# Without `claimRef`, the volume becomes `Available`.
kubectl patch pv __DISK__ --type=json -p '[{"op": "remove", "path": "/spec/claimRef"}]'

# Create a PVC for this volume
# `storageClassName: ""` matches a volume without a class. If you omit the field, the PVC gets the default class and does not bind. `kubectl explain pvc.spec` lists the other fields.
#docs Reserving a PersistentVolume
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: __CLAIM__
  namespace: __SPACE__
spec:
  storageClassName: ""
  volumeName: __DISK__
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 400Mi
EOF

# Mount the PVC, and create the Deployment
#docs Claims As Volumes
cat >> deploy.yaml <<'EOF'
          volumeMounts:
            - name: disk
              mountPath: /var/ledger
      volumes:
        - name: disk
          persistentVolumeClaim:
            claimName: __CLAIM__
EOF
kubectl apply -f deploy.yaml

# Verify that the Pod can read the old data
kubectl rollout status deployment ledger -n __SPACE__
#> successfully rolled out
kubectl exec deploy/ledger -n __SPACE__ -- cat /var/ledger/records.csv
