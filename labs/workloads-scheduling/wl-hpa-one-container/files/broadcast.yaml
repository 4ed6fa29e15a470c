apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: broadcast
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: broadcast}
  template:
    metadata:
      labels: {app: broadcast}
    spec:
      containers:
        - name: encoder
          image: nginx:1.29
          resources:
            requests: {cpu: 100m}
        - name: captions
          image: busybox:1.37
          command: [sleep, 365d]
