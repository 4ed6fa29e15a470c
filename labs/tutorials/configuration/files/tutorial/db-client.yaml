apiVersion: v1
kind: Pod
metadata: {name: db-client}
spec:
  containers:
    - name: app
      image: nginx:1.27
      volumeMounts:
        - {name: login, mountPath: /etc/db}
  volumes:
    - name: login
      secret: {secretName: db-login}
