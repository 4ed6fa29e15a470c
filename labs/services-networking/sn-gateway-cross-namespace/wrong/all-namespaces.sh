# You allowed routes from every namespace.
kubectl patch gateway town-gw -n infra --type=json -p '[{"op": "replace", "path": "/spec/listeners/0/allowedRoutes/namespaces", "value": {"from": "All"}}]'
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: ReferenceGrant
metadata:
  name: ward-to-stock
  namespace: store
spec:
  from:
    - group: gateway.networking.k8s.io
      kind: HTTPRoute
      namespace: ward
  to:
    - group: ""
      kind: Service
      name: stock
EOF
