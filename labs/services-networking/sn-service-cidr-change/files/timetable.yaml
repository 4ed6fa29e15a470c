apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: timetable
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: timetable}
  template:
    metadata:
      labels: {app: timetable}
    spec:
      containers:
        - name: web
          image: nginx:1.29
---
apiVersion: v1
kind: Service
metadata:
  name: timetable
  namespace: __NS__
spec:
  selector: {app: timetable}
  ports:
    - port: 80
