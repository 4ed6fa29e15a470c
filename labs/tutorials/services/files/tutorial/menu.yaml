apiVersion: apps/v1
kind: Deployment
metadata: {name: menu, labels: {app: menu}}
spec:
  replicas: 2
  selector:
    matchLabels: {app: menu}
  template:
    metadata:
      labels: {app: menu}
    spec:
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8080', '-text=Soup of the day: tomato']
---
apiVersion: v1
kind: Pod
metadata: {name: visitor}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - {name: client, image: 'busybox:1.36', command: [sleep, infinity]}
