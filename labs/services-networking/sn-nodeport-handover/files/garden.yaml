apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: v1
kind: Namespace
metadata:
  name: __OLDNS__
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: seeds
  namespace: __NS__
spec:
  replicas: 2
  selector:
    matchLabels: {app: seeds, track: stable}
  template:
    metadata:
      labels: {app: seeds, track: stable}
    spec:
      containers:
        - name: seeds
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8080', '-text=spring catalog']
          ports:
            - containerPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: seeds-preview
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: seeds, track: preview}
  template:
    metadata:
      labels: {app: seeds, track: preview}
    spec:
      containers:
        - name: seeds
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8080', '-text=unreleased prices']
          ports:
            - containerPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __OLD__
  namespace: __OLDNS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: __OLD__}
  template:
    metadata:
      labels: {app: __OLD__}
    spec:
      containers:
        - name: web
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8080', '-text=order form']
          ports:
            - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: __OLD__
  namespace: __OLDNS__
spec:
  type: NodePort
  selector: {app: __OLD__}
  ports:
    - {port: 8000, targetPort: 8080, nodePort: __PORT__}
---
apiVersion: v1
kind: Service
metadata:
  name: __OLD__-staff
  namespace: __OLDNS__
spec:
  type: NodePort
  selector: {app: __OLD__}
  ports:
    - {port: 8000, targetPort: 8080, nodePort: 30260}
