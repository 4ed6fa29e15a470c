# You added the header match to the weighted rule, so all other requests get a 404 response.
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
        - {name: till-v1, port: 8080, weight: __REST__}
        - {name: till-v2, port: 8080, weight: __SHARE__}
EOF
