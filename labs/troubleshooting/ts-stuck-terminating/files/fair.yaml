apiVersion: v1
kind: Namespace
metadata:
  name: __OLD__
---
apiVersion: fairground.example/v1
kind: Booth
metadata:
  name: __BOOTH__
  namespace: __OLD__
  finalizers: [fairground.example/release-site]
spec:
  site: 12
---
apiVersion: v1
kind: Namespace
metadata:
  name: fair
---
apiVersion: fairground.example/v1
kind: Booth
metadata:
  name: information
  namespace: fair
spec:
  site: 12
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ticket-scans
  namespace: fair
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 100Mi}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ticket-sales
  namespace: fair
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 100Mi}
---
apiVersion: v1
kind: Pod
metadata:
  name: __USER__
  namespace: fair
spec:
  containers:
    - name: main
      image: nginx:1.29
      volumeMounts:
        - {name: data, mountPath: /data}
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: ticket-scans}
---
apiVersion: v1
kind: Pod
metadata:
  name: __OTHER__
  namespace: fair
spec:
  containers:
    - name: main
      image: nginx:1.29
      volumeMounts:
        - {name: data, mountPath: /data}
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: ticket-sales}
