apiVersion: v1
kind: Pod
metadata: {name: reporter}
spec:
  containers:
    - name: app
      image: nginx:1.27
      envFrom:
        - configMapRef: {name: portal-settings}
      env:
        - name: DB_PASSWORD
          valueFrom:
            secretKeyRef: {name: db-login, key: password}
