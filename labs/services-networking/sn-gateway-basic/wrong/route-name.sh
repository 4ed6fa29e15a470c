# The HTTPRoute does not have the name that the task requires.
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
  name: bistro-route
  namespace: bistro
spec:
  parentRefs:
    - name: bistro-gw
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /__PATH__
      backendRefs:
        - name: menu
          port: 8080
    - backendRefs:
        - name: drinks
          port: 8080
EOF
kubectl wait -n bistro --for=condition=Programmed gateway/bistro-gw --timeout=60s
