apiVersion: v1
kind: Pod
metadata: {name: archiver}
spec:
  containers:
    - {name: nginx, image: 'nginx:1.27'}
