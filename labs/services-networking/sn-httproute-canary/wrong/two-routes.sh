# You used two HTTPRoutes and did not split the remaining traffic.
#breaks 2, constraints
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: till
  namespace: market
spec:
  parentRefs:
    - name: shop-gw
  rules:
    - backendRefs:
        - name: till-v1
          port: 8080
          weight: 1
EOF
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: till-testers
  namespace: market
spec:
  parentRefs:
    - name: shop-gw
  rules:
    - matches:
        - headers:
            - name: __HEADER__
              value: "yes"
      backendRefs:
        - name: till-v2
          port: 8080
EOF
