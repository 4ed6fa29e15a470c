apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __UNSET__
  namespace: __NS__
spec:
  replicas: 2
  selector:
    matchLabels: {app: __UNSET__}
  template:
    metadata:
      labels: {app: __UNSET__}
    spec:
      containers:
        - name: main
          image: nginx:1.29
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __LIMITED__
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: __LIMITED__}
  template:
    metadata:
      labels: {app: __LIMITED__}
    spec:
      containers:
        - name: main
          image: nginx:1.29
          resources:
            limits: {cpu: 50m, memory: 64Mi}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __PARTIAL__
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: __PARTIAL__}
  template:
    metadata:
      labels: {app: __PARTIAL__}
    spec:
      containers:
        - name: main
          image: nginx:1.29
        - name: agent
          image: busybox:1.37
          command: [sleep, infinity]
          resources:
            requests: {cpu: 10m, memory: 64Mi}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __CRITICAL__
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: __CRITICAL__}
  template:
    metadata:
      labels: {app: __CRITICAL__}
    spec:
      containers:
        - name: main
          image: nginx:1.29
          resources:
            requests: {cpu: 100m, memory: 96Mi}
            limits: {memory: 192Mi}
        - name: agent
          image: busybox:1.37
          command: [sleep, infinity]
          resources:
            requests: {cpu: 20m, memory: 32Mi}
---
apiVersion: v1
kind: Pod
metadata:
  name: __SINGLE__
  namespace: __NS__
spec:
  containers:
    - name: main
      image: nginx:1.29
