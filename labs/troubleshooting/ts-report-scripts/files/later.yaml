apiVersion: v1
kind: Pod
metadata:
  name: night-camera
  namespace: __NS__
spec:
  nodeName: node01
  containers:
    - name: main
      image: nginx:1.29
---
apiVersion: v1
kind: Pod
metadata:
  name: night-sensor
  namespace: __NS__
spec:
  nodeName: node02
  containers:
    - name: main
      image: nginx:1.29
---
apiVersion: v1
kind: Service
metadata:
  name: night-feed
  namespace: __NS__
spec:
  selector: {app: night-feed}
  ports:
    - port: 80
