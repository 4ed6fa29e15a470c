apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: __AGENT__
  namespace: __NS__
spec:
  selector:
    matchLabels: {app: __AGENT__}
  template:
    metadata:
      labels: {app: __AGENT__}
    spec:
      containers:
        - name: __AGENT__
          image: nginx:1.29
