apiVersion: v1
kind: Pod
metadata: {name: warmup}
spec:
  containers:
    - name: nginx
      image: nginx:1.27
      readinessProbe:
        exec: {command: [cat, /tmp/ready]}
        periodSeconds: 2
      livenessProbe:
        httpGet: {path: /, port: 80}
