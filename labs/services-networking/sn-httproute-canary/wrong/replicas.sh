# You scaled a Deployment instead of setting weights.
kubectl scale -n market deployment till-v1 --replicas=9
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
    - matches:
        - headers:
            - name: __HEADER__
              value: "yes"
      backendRefs:
        - name: till-v2
          port: 8080
    - backendRefs:
        - {name: till-v1, port: 8080}
        - {name: till-v2, port: 8080}
EOF
