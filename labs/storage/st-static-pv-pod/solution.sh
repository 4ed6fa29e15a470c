# Create the PersistentVolume
# kubectl cannot generate one. Copy the example, and replace its `nfs` section with `hostPath`.
#docs Persistent Volumes
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolume
metadata:
  name: __VOLUME__
spec:
  capacity:
    storage: 1Gi
  accessModes:
  - ReadWriteOnce
  storageClassName: manual
  hostPath:
    path: /srv/__VOLUME__
EOF

# Create a PVC with the same class and access mode
# Without `storageClassName`, it would get a new volume of the default class.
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
  storageClassName: manual
EOF

# Generate the Pod, and add the volume
# `sleep` keeps the container running after it has written the file.
#docs Claims As Volumes
kubectl run miller -n __SPACE__ --image=busybox:1.37 --dry-run=client -o yaml -- sh -c 'echo __WORD__ > __MOUNT__/first.txt; sleep 1d' > pod.yaml
kubectl patch --local -f pod.yaml -o yaml -p '
spec:
  containers:
  - name: miller
    volumeMounts:
    - name: store
      mountPath: __MOUNT__
  volumes:
  - name: store
    persistentVolumeClaim:
      claimName: __CLAIM__
' | kubectl apply -f -

# Verify the binding, the mount and the file
# The container's own command must write the file below the mount path, and then keep running.
sleep 15
kubectl get pvc __CLAIM__ -n __SPACE__
#> (Bound) +(__VOLUME__) +(\S+)
kubectl exec miller -n __SPACE__ -- cat __MOUNT__/first.txt
kubectl describe pod miller -n __SPACE__
#> sleep|echo| from [^k]\S* \(|ClaimName:
