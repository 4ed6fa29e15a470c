apiVersion: v1
kind: Namespace
metadata:
  name: studio
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frame-cache
  namespace: studio
spec:
  replicas: 1
  selector:
    matchLabels: {app: frame-cache}
  template:
    metadata:
      labels: {app: frame-cache}
    spec:
      nodeSelector: {kubernetes.io/hostname: __CACHE_NODE__}
      containers:
        - name: frame-cache
          image: nginx:1.29
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: previewer
  namespace: studio
spec:
  replicas: 2
  selector:
    matchLabels: {app: previewer}
  template:
    metadata:
      labels: {app: previewer}
    spec:
      containers:
        - name: previewer
          image: nginx:1.29
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: renderer
  namespace: studio
spec:
  replicas: 2
  selector:
    matchLabels: {app: renderer}
  template:
    metadata:
      labels: {app: renderer}
    spec:
      containers:
        - name: renderer
          image: nginx:1.29
