apiVersion: v1
kind: Namespace
metadata:
  name: clinic
---
apiVersion: v1
kind: Namespace
metadata:
  name: offsite
  labels: {team: storage}
---
apiVersion: v1
kind: Namespace
metadata:
  name: scratch
  labels: {team: storage}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: charts
  namespace: clinic
spec:
  replicas: 1
  selector:
    matchLabels: {app: charts}
  template:
    metadata:
      labels: {app: charts}
    spec:
      containers:
        - name: charts
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8080', '-text=patient charts']
          ports:
            - containerPort: 8080
        - name: admin
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8081', '-text=admin console']
          ports:
            - containerPort: 8081
---
apiVersion: v1
kind: Service
metadata:
  name: charts
  namespace: clinic
spec:
  selector: {app: charts}
  ports:
    - {port: 8080}
---
apiVersion: v1
kind: Pod
metadata:
  name: backup
  namespace: offsite
  labels: {app: backup}
spec:
  containers:
    - name: backup
      image: busybox:1.37
      command: [sleep, 365d]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  namespace: clinic
spec:
  podSelector: {}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: from-monitoring
  namespace: clinic
spec:
  podSelector:
    matchLabels: {app: charts}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {}
      ports:
        - port: 9100
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __OPEN__
  namespace: clinic
spec:
  podSelector:
    matchLabels: {app: charts}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {}
        - podSelector:
            matchLabels: {app: __OPENAPP__}
      ports:
        - port: 8080
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __NARROW__
  namespace: clinic
spec:
  podSelector:
    matchLabels: {app: charts}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels: {app: __NARROWAPP__}
      ports:
        - port: 8080
