apiVersion: apps/v1
kind: Deployment
metadata:
  name: brochure
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: brochure}
  template:
    metadata:
      labels: {app: brochure}
    spec:
      containers:
        - name: brochure
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8080', '-text=opening hours']
          ports:
            - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: brochure
  namespace: __NS__
spec:
  selector: {app: brochure}
  ports:
    - {name: web, port: 80, targetPort: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tickets
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: tickets}
  template:
    metadata:
      labels: {app: tickets}
    spec:
      containers:
        - name: tickets
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8080', '-text=ticket office']
          ports:
            - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: tickets
  namespace: __NS__
spec:
  selector: {app: tickets}
  ports:
    - {name: metrics, port: 9100}
    - {name: api, port: __PORT__, targetPort: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tides
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: tides}
  template:
    metadata:
      labels: {app: tides}
    spec:
      containers:
        - name: tides
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8080', '-text=high tide']
          ports:
            - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: tides
  namespace: __NS__
spec:
  selector: {app: tides}
  ports:
    - {port: 8080}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: visitors
  namespace: __NS__
spec:
  ingressClassName: retired
  tls:
    - hosts: [www.__DOMAIN__, api.__DOMAIN__]
      secretName: wildcard
  rules:
    - host: www.__DOMAIN__
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: brochure
                port: {name: web}
    - host: api.__DOMAIN__
      http:
        paths:
          - path: /tickets
            pathType: Prefix
            backend:
              service:
                name: tickets
                port: {name: api}
          - path: /tides
            pathType: Exact
            backend:
              service:
                name: tides
                port: {number: 8080}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: entrance
  namespace: __NS__
spec:
  gatewayClassName: edge
  listeners:
    - {name: http, protocol: HTTP, port: 80}
    - name: https
      protocol: HTTPS
      port: 443
      hostname: '*.__DOMAIN__'
      tls:
        certificateRefs:
          - name: wildcard
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: to-https
  namespace: __NS__
spec:
  parentRefs:
    - {name: entrance, sectionName: http}
  rules:
    - filters:
        - type: RequestRedirect
          requestRedirect: {scheme: https, statusCode: 301}
