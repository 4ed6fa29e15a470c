apiVersion: v1
kind: Namespace
metadata:
  name: pottery
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kiln
  namespace: pottery
spec:
  replicas: 2
  selector:
    matchLabels: {app: kiln}
  template:
    metadata:
      labels: {app: kiln}
    spec:
      containers:
        - name: controller
          image: nginx:1.29
          resources:
            requests: {cpu: 100m, memory: 128Mi}
        - name: __AGENT__
          image: busybox:1.37
          command: [sleep, infinity]
          resources:
            requests: {cpu: 10m, memory: 16Mi}
