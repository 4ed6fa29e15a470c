apiVersion: v1
kind: ConfigMap
metadata:
  name: catalog
  namespace: museum
data:
  default.conf: |
    server {
      listen 80;
      return 200 "catalog received $request_uri\n";
    }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
  namespace: museum
spec:
  replicas: 1
  selector:
    matchLabels: {app: catalog}
  template:
    metadata:
      labels: {app: catalog}
    spec:
      containers:
        - name: catalog
          image: nginx:1.29
          volumeMounts:
            - {name: config, mountPath: /etc/nginx/conf.d}
      volumes:
        - name: config
          configMap: {name: catalog}
---
apiVersion: v1
kind: Service
metadata:
  name: catalog
  namespace: museum
spec:
  selector: {app: catalog}
  ports:
    - {port: 80}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: catalog-next
  namespace: museum
data:
  default.conf: |
    server {
      listen 80;
      return 200 "catalog-next received $request_uri\n";
    }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog-next
  namespace: museum
spec:
  replicas: 1
  selector:
    matchLabels: {app: catalog-next}
  template:
    metadata:
      labels: {app: catalog-next}
    spec:
      containers:
        - name: catalog-next
          image: nginx:1.29
          volumeMounts:
            - {name: config, mountPath: /etc/nginx/conf.d}
      volumes:
        - name: config
          configMap: {name: catalog-next}
---
apiVersion: v1
kind: Service
metadata:
  name: catalog-next
  namespace: museum
spec:
  selector: {app: catalog-next}
  ports:
    - {port: 80}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: museum-gw
  namespace: museum
spec:
  gatewayClassName: edge
  listeners:
    - {name: http, protocol: HTTP, port: 80, hostname: museum.lab}
    - name: https
      protocol: HTTPS
      port: 443
      hostname: museum.lab
      tls:
        certificateRefs:
          - name: museum-tls
