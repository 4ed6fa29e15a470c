# The manifest lacks the space after a colon.
cat > pv.yaml <<YAML
apiVersion: v1
kind: PersistentVolume
metadata:
  name: oats
spec:
  capacity:
    storage:1Gi
  accessModes: [ReadWriteOnce]
  storageClassName: manual
  hostPath:
    path: /srv/oats
YAML
kubectl apply -f pv.yaml
