# Create the StorageClass
# The provisioner `kubernetes.io/no-provisioner` means that volumes are created manually.
#docs Local
kubectl apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local-fast
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
EOF

# Create the local PersistentVolume
# Its `nodeAffinity` tells the scheduler which node has the disk.
#docs local
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolume
metadata:
  name: __VOLUME__
spec:
  capacity:
    storage: 2Gi
  accessModes:
  - ReadWriteOnce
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
          values:
          - __NODE__
EOF

# Generate the Pod, and add the volume
# See `kubectl explain pod.spec.volumes.persistentVolumeClaim`.
kubectl run quarry-db -n __SPACE__ --image=busybox:1.37 --dry-run=client -o yaml --command -- sleep 1d > pod.yaml
kubectl patch --local -f pod.yaml -o yaml -p '
spec:
  containers:
  - name: quarry-db
    volumeMounts:
    - name: data
      mountPath: /data
  volumes:
  - name: data
    persistentVolumeClaim:
      claimName: __CLAIM__
' | kubectl apply -f -

# Verify that the PVC is bound, and that the Pod runs on __NODE__
# The volume must be local and have a node affinity. Only the scheduler records the Event `Scheduled`.
sleep 20
kubectl get storageclass local-fast
#> (PROVISIONER|VOLUMEBINDINGMODE)
kubectl describe pv __VOLUME__
#> ^(?:Status|Claim|Reclaim Policy|Capacity|Node Affinity|Source):|Term|Type:|Path:
kubectl describe pod quarry-db -n __SPACE__
#> ^Status:|Image:|/data from|(Scheduled) .*(Successfully assigned .*)
