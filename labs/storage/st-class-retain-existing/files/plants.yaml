apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: __CLASS__
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: rancher.io/local-path
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
parameters:
  nodePath: /opt/local-path-provisioner
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: scans
  namespace: __NS__
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: __CLASS__
  resources:
    requests: {storage: 200Mi}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: labels
  namespace: __NS__
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: __CLASS__
  resources:
    requests: {storage: 200Mi}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: thumbnails
  namespace: __NS__
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: local-path
  resources:
    requests: {storage: 200Mi}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: catalog}
  template:
    metadata:
      labels: {app: catalog}
    spec:
      containers:
        - name: catalog
          image: nginx:1.29
          volumeMounts:
            - {name: scans, mountPath: /srv/scans}
            - {name: labels, mountPath: /srv/labels}
            - {name: thumbnails, mountPath: /srv/thumbnails}
      volumes:
        - name: scans
          persistentVolumeClaim: {claimName: scans}
        - name: labels
          persistentVolumeClaim: {claimName: labels}
        - name: thumbnails
          persistentVolumeClaim: {claimName: thumbnails}
