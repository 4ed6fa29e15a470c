apiVersion: v1
kind: Namespace
metadata:
  name: theater
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: box-office
  namespace: theater
spec:
  replicas: 1
  selector:
    matchLabels: {app: box-office}
  template:
    metadata:
      labels: {app: box-office}
    spec:
      containers:
        - name: box-office
          image: nginx:1.29-alpine
---
apiVersion: v1
kind: Service
metadata:
  name: box-office
  namespace: theater
spec:
  selector: {app: box-office}
  ports:
    - {port: 80}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __BACK__
  namespace: theater
spec:
  replicas: 0
  selector:
    matchLabels: {app: __BACK__}
  template:
    metadata:
      labels: {app: __BACK__}
    spec:
      containers:
        - name: __BACK__
          image: nginx:1.29
---
apiVersion: v1
kind: Service
metadata:
  name: __BACK__
  namespace: theater
spec:
  selector: {app: __BACK__}
  ports:
    - {port: __PORT__, targetPort: 80}
