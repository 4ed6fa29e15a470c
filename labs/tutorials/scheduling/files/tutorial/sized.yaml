apiVersion: v1
kind: Pod
metadata: {name: sized}
spec:
  containers:
    - name: app
      image: nginx:1.27
      resources:
        requests: {cpu: 100m, memory: 64Mi}
        limits: {memory: 128Mi}
