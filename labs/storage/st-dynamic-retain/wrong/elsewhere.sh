# You mounted the PVC at a directory that the container does not write to.
kubectl apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: __CLASS__
provisioner: rancher.io/local-path
reclaimPolicy: Retain
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: __CLAIM__
  namespace: __SPACE__
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: __CLASS__
  resources:
    requests: {storage: __SIZE__}
EOF
# You can make the same change with kubectl edit deployment diary.
kubectl patch deployment diary -n __SPACE__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"writer","volumeMounts":[{"$patch":"replace"},{"name":"pages","mountPath":"/mnt"}]}],"volumes":[{"name":"pages","emptyDir":null,"persistentVolumeClaim":{"claimName":"__CLAIM__"}}]}}}}'
kubectl rollout status deployment diary -n __SPACE__ --timeout=1m
