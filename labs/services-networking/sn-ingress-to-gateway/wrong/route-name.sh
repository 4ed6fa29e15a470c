# The HTTPRoute does not have the name that the task requires.
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: parcel-gw
  namespace: post
spec:
  gatewayClassName: edge
  listeners:
    - name: https
      protocol: HTTPS
      port: 443
      hostname: __HOST__
      tls:
        mode: Terminate
        certificateRefs:
          - name: __SECRET__
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: parcel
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
kubectl wait -n post --for=condition=Programmed gateway/parcel-gw --timeout=60s
kubectl delete ingress parcel -n post
