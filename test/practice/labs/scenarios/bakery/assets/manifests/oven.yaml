apiVersion: apps/v1
kind: Deployment
metadata:
  name: oven
spec:
  selector:
    matchLabels: {app: oven}
  template:
    metadata:
      labels: {app: oven}
    spec:
      containers:
        - name: oven
          image: nginx:1.29
