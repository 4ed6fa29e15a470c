# You added a PersistentVolume that matches the incorrect PVC.
#breaks 2, constraints
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolume
metadata:
  name: shelf-d
spec:
  capacity: {storage: 2Gi}
  accessModes: [ReadWriteMany]
  storageClassName: shelves
  volumeMode: Block
  local: {path: /dev/sdz}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node01]}]
EOF
