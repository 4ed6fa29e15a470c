apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: __STORE__
  namespace: __NS__
spec:
  replicas: 3
  serviceName: __STORE__
  selector:
    matchLabels: {app: __STORE__, role: storage}
  template:
    metadata:
      labels: {app: __STORE__, role: storage}
    spec:
      containers:
        - name: main
          image: nginx:1.29
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __STORE__
  namespace: __NS__
spec:
  replicas: 3
  selector:
    matchLabels: {app: __STORE__, role: frontend}
  template:
    metadata:
      labels: {app: __STORE__, role: frontend}
    spec:
      containers:
        - name: main
          image: nginx:1.29
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __OWNER__
  namespace: __NS__
spec:
  replicas: 2
  selector:
    matchLabels: {app: __OWNER__, queue: urgent}
  template:
    metadata:
      labels: {app: __OWNER__, queue: urgent}
    spec:
      containers:
        - name: main
          image: nginx:1.29
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __BYSTANDER__
  namespace: __NS__
spec:
  replicas: 2
  selector:
    matchLabels: {app: __BYSTANDER__, queue: bulk}
  template:
    metadata:
      labels: {app: __BYSTANDER__, queue: bulk}
    spec:
      containers:
        - name: main
          image: nginx:1.29
