apiVersion: v1
kind: Pod
metadata: {name: trainer}
spec:
  nodeSelector: {accelerator: gpu}
  containers:
    - {name: nginx, image: 'nginx:1.27'}
