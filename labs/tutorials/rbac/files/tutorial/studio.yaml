apiVersion: v1
kind: Namespace
metadata: {name: studio}
---
apiVersion: v1
kind: Pod
metadata: {name: gallery, namespace: studio}
spec:
  containers:
    - {name: nginx, image: 'nginx:1.27'}
