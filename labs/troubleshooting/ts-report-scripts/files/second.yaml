apiVersion: v1
kind: Pod
metadata:
  name: feeder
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
  name: counter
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
  name: counts
  namespace: __NS__
spec:
  selector: {app: counts}
  ports:
    - port: 80
