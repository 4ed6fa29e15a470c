apiVersion: apps/v1
kind: Deployment
metadata: {name: takeout, labels: {app: takeout}}
spec:
  selector:
    matchLabels: {app: takeout}
  template:
    metadata:
      labels: {app: takeout}
    spec:
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8080', '-text=Ready for pickup']
          ports:
            - {name: web, containerPort: 8080}
        - name: stats
          image: hashicorp/http-echo:1.0
          args: ['-listen=:9100', '-text=pickups 12']
          ports:
            - {name: stats, containerPort: 9100}
---
apiVersion: v1
kind: Service
metadata: {name: takeout}
spec:
  selector: {app: takeout}
  ports:
    - {port: 80, targetPort: 8080}
