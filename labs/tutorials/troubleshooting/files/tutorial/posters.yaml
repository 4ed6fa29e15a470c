apiVersion: apps/v1
kind: Deployment
metadata: {name: posters, namespace: cinema}
spec:
  selector:
    matchLabels: {app: posters}
  template:
    metadata:
      labels: {app: posters}
    spec:
      containers:
        - {name: web, image: 'ngnix:1.27', ports: [{containerPort: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: posters, namespace: cinema}
spec:
  selector: {app: posters}
  ports: [{port: 80, targetPort: 8080}]
