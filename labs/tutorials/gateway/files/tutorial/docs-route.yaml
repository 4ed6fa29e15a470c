apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: docs}
spec:
  parentRefs:
    - name: public
  hostnames: [HOST]
  rules:
    - matches:
        - path: {type: TYPE, value: PATH}
      backendRefs:
        - {name: SERVICE, port: PORT}
