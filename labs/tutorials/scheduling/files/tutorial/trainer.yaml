apiVersion: v1
kind: Pod
metadata: {name: trainer}
spec:
  containers:
    - name: nginx
      image: nginx:1.27
      resources:
        requests: {cpu: 8}
