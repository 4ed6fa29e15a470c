# You matched only the exact path, not the paths below it.
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: bistro-gw
  namespace: bistro
spec:
  gatewayClassName: edge
  listeners:
    - name: http
      protocol: HTTP
      port: 80
      hostname: __HOST__
EOF
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: bistro
  namespace: bistro
spec:
  parentRefs:
    - name: bistro-gw
  rules:
    - matches:
        - path:
            type: Exact
            value: /__PATH__
      backendRefs:
        - name: menu
          port: 8080
    - backendRefs:
        - name: drinks
          port: 8080
EOF
