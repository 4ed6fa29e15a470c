apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: v1
kind: Namespace
metadata:
  name: __NS__-test
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: __FIRST__
spec:
  capacity: {storage: 2Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: shelves
  hostPath: {path: /srv/__FIRST__}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node01]}]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: __SECOND__
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: shelves
  hostPath: {path: /srv/__SECOND__}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node01]}]
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: __FOREIGN__
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: shelves
  hostPath: {path: /srv/__FOREIGN__}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node01]}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-gazetteer-0
  namespace: __NS__
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: shelves
  volumeName: __FIRST__
  resources:
    requests: {storage: 1Gi}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-gazetteer-1
  namespace: __NS__
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: shelves
  volumeName: __SECOND__
  resources:
    requests: {storage: 1Gi}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-gazetteer-0
  namespace: __NS__-test
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: shelves
  volumeName: __FOREIGN__
  resources:
    requests: {storage: 1Gi}
