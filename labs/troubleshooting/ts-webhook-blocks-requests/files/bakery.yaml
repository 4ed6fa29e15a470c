apiVersion: v1
kind: Namespace
metadata:
  name: bakery
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ovens
  namespace: bakery
spec:
  replicas: 1
  selector:
    matchLabels: {app: ovens}
  template:
    metadata:
      labels: {app: ovens}
    spec:
      containers:
        - name: ovens
          image: nginx:1.29
