apiVersion: v1
kind: Namespace
metadata:
  name: exchange
---
apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: v1
kind: Service
metadata:
  name: trunks
  namespace: exchange
spec:
  clusterIP: None
  selector: {app: trunk}
  ports:
    - {port: 80}
---
apiVersion: v1
kind: Pod
metadata:
  name: line-a
  namespace: exchange
  labels: {app: trunk}
spec:
  hostname: central
  subdomain: trunks
  containers:
    - name: line
      image: nginx:1.29
---
apiVersion: v1
kind: Pod
metadata:
  name: line-b
  namespace: exchange
  labels: {app: trunk}
spec:
  hostname: __HOSTNAME__
  subdomain: trunks
  containers:
    - name: line
      image: nginx:1.29
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: directory
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: directory}
  template:
    metadata:
      labels: {app: directory}
    spec:
      containers:
        - name: directory
          image: nginx:1.29
---
apiVersion: v1
kind: Service
metadata:
  name: directory
  namespace: __NS__
spec:
  selector: {app: directory}
  ports:
    - {name: lookup, port: 8080, targetPort: 80}
---
apiVersion: v1
kind: Pod
metadata:
  name: switchboard
  namespace: __NS__
spec:
  containers:
    - name: switchboard
      image: busybox:1.37
      command: [sleep, infinity]
