apiVersion: v1
kind: ConfigMap
metadata:
  name: tollgate-main
  namespace: __NS__
data:
  nginx.conf: |
    events {}
    http {
        ssl_protocols TLSv1 TLSv1.1 TLSv1.2 TLSv1.3;
        ssl_certificate /etc/nginx/tls/tls.crt;
        ssl_certificate_key /etc/nginx/tls/tls.key;
        include /etc/nginx/conf.d/*.conf;
    }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: tollgate-site
  namespace: __NS__
data:
  site.conf: |
    server {
        listen 8443 ssl;
        ssl_protocols TLSv1.3;
        location / {
            return 200 "barrier open\n";
        }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tollgate
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: tollgate}
  template:
    metadata:
      labels: {app: tollgate}
    spec:
      containers:
        - name: nginx
          image: nginx:1.29
          ports:
            - containerPort: 8443
          volumeMounts:
            - {name: main, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf}
            - {name: site, mountPath: /etc/nginx/conf.d}
            - {name: tls, mountPath: /etc/nginx/tls, readOnly: true}
      volumes:
        - name: main
          configMap: {name: tollgate-main}
        - name: site
          configMap: {name: tollgate-site}
        - name: tls
          secret: {secretName: tollgate-tls}
---
apiVersion: v1
kind: Service
metadata:
  name: tollgate
  namespace: __NS__
spec:
  type: NodePort
  selector: {app: tollgate}
  ports:
    - {port: 443, targetPort: 8443, nodePort: __PORT__}
