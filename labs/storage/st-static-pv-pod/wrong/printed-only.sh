# You printed the word on startup, and wrote the file with kubectl exec.
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolume
metadata:
  name: __VOLUME__
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: manual
  hostPath: {path: /srv/__VOLUME__}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: __CLAIM__
  namespace: __SPACE__
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: manual
  resources:
    requests: {storage: __SIZE__}
---
apiVersion: v1
kind: Pod
metadata:
  name: miller
  namespace: __SPACE__
spec:
  containers:
    - name: miller
      image: busybox:1.37
      command: [sh, -c, 'echo __WORD__; sleep 1d']
      volumeMounts:
        - {name: store, mountPath: __MOUNT__}
  volumes:
    - name: store
      persistentVolumeClaim: {claimName: __CLAIM__}
EOF
kubectl wait pod miller -n __SPACE__ --for=condition=Ready --timeout=1m
kubectl exec -n __SPACE__ miller -- sh -c 'echo __WORD__ > __MOUNT__/first.txt'
