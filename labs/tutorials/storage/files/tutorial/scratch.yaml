apiVersion: v1
kind: Pod
metadata: {name: notebook}
spec:
  containers:
    - {name: app, image: 'nginx:1.27'}
