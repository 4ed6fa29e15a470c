apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: __DAEMON__
  namespace: kube-system
spec:
  selector:
    matchLabels: {app: __DAEMON__}
  template:
    metadata:
      labels: {app: __DAEMON__}
    spec:
      nodeSelector: {kubernetes.io/hostname: node01}
      containers:
        - name: agent
          image: busybox:1.37
          command: [sleep, infinity]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: __DEPLOYED__
  namespace: kube-system
spec:
  replicas: 2
  selector:
    matchLabels: {app: __DEPLOYED__}
  template:
    metadata:
      labels: {app: __DEPLOYED__}
    spec:
      containers:
        - name: agent
          image: busybox:1.37
          command: [sleep, infinity]
