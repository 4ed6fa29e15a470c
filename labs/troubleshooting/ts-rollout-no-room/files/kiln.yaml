apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: glaze
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: glaze}
  template:
    metadata:
      labels: {app: glaze}
    spec:
      nodeSelector: {kubernetes.io/hostname: node02}
      containers:
        - name: glaze
          image: nginx:1.29
          resources:
            requests: {memory: __NEIGHBOR__}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kiln
  namespace: __NS__
spec:
  replicas: 3
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {app: kiln}
  template:
    metadata:
      labels: {app: kiln}
    spec:
      nodeSelector: {kubernetes.io/hostname: node02}
      containers:
        - name: kiln
          image: nginx:1.28
          resources:
            requests: {memory: 750Mi}
            limits: {memory: 1Gi}
