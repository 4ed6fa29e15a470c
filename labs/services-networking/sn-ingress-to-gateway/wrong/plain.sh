# You used an HTTP listener without TLS.
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: parcel-gw
  namespace: post
spec:
  gatewayClassName: edge
  listeners:
    - name: http
      protocol: HTTP
      port: 80
      hostname: __HOST__
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: parcel-route
  namespace: post
spec:
  parentRefs:
    - name: parcel-gw
  hostnames: [__HOST__]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /letters}
      backendRefs:
        - {name: letters, port: 8080}
    - matches:
        - path: {type: PathPrefix, value: /parcels}
      backendRefs:
        - {name: parcels, port: 8080}
EOF
kubectl delete ingress parcel -n post
