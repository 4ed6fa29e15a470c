apiVersion: v1
kind: Pod
metadata: {name: giant}
spec:
  containers:
    - name: app
      image: nginx:1.27
      resources: {requests: {cpu: 64}}
