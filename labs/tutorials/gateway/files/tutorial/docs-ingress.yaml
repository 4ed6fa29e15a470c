apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: docs}
spec:
  rules:
    - host: docs.example
      http:
        paths:
          - path: /manual
            pathType: Prefix
            backend:
              service: {name: green, port: {number: 80}}
