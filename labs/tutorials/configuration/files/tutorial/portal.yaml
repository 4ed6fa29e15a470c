apiVersion: apps/v1
kind: Deployment
metadata: {name: portal, labels: {app: portal}}
spec:
  selector:
    matchLabels: {app: portal}
  template:
    metadata:
      labels: {app: portal}
    spec:
      containers:
        - {name: nginx, image: 'nginx:1.27'}
