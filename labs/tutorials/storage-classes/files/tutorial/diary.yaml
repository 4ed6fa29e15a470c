apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: diary}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 1Gi}
---
apiVersion: v1
kind: Pod
metadata: {name: diary}
spec:
  containers:
    - name: app
      image: nginx:1.27
      volumeMounts:
        - {name: data, mountPath: /mnt}
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: diary}
