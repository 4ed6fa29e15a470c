apiVersion: v1
kind: Pod
metadata: {name: db-client}
spec:
  containers:
    - name: app
      image: nginx:1.27
      volumeMounts:
        - {name: login, mountPath: /etc/db, readOnly: true}
        - {name: settings, mountPath: /etc/portal}
  volumes:
    - {name: login, secret: {secretName: db-login}}
    - {name: settings, configMap: {name: portal-settings}}
