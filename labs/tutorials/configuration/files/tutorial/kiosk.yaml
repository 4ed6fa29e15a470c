apiVersion: v1
kind: ConfigMap
metadata: {name: kiosk}
data:
  default.conf: |
    server {
      listen 443 ssl;
      ssl_certificate /etc/tls/tls.crt;
      ssl_certificate_key /etc/tls/tls.key;
      ssl_protocols TLSv1.2 TLSv1.3;
      location / {
        return 200 'Welcome to the kiosk\n';
      }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kiosk, labels: {app: kiosk}}
spec:
  selector:
    matchLabels: {app: kiosk}
  template:
    metadata:
      labels: {app: kiosk}
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          volumeMounts:
            - {name: config, mountPath: /etc/nginx/conf.d}
            - {name: tls, mountPath: /etc/tls}
      volumes:
        - {name: config, configMap: {name: kiosk}}
        - {name: tls, secret: {secretName: kiosk-tls}}
