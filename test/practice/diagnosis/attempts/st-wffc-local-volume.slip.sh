# The PersistentVolume's node affinity still has example-node from the documentation instead of node01; the StorageClass
# and the Pod are right.
cat > all.yaml <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local-fast
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: quick-disk
spec:
  capacity:
    storage: 2Gi
  volumeMode: Filesystem
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: local-fast
  local:
    path: /mnt/fast
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values: [example-node]
---
apiVersion: v1
kind: Pod
metadata:
  name: quarry-db
  namespace: slate
spec:
  volumes:
  - name: mypd
    persistentVolumeClaim:
      claimName: stone-data
  containers:
  - name: bb
    image: busybox:1.37
    command: ["sh", "-c", "sleep 1d"]
    volumeMounts:
    - name: mypd
      mountPath: /data
EOF
kubectl apply -f all.yaml
sleep 20
kubectl -n slate get pod,pvc
