apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: v1
kind: Pod
metadata:
  name: weigher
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
  name: warmer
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
  name: weights
  namespace: __NS__
spec:
  selector: {app: weights}
  ports:
    - port: 80
