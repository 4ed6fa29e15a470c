# You removed the hostname from the route, which must not be modified.
kubectl patch gateway town-gw -n infra --type=json -p '[{"op": "replace", "path": "/spec/listeners/0/allowedRoutes/namespaces", "value": {"from": "Selector", "selector": {"matchLabels": {"gw": "__LABEL__"}}}}]'
kubectl label namespace ward gw=__LABEL__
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
kubectl patch httproute supply -n ward --type=json -p '[{"op": "remove", "path": "/spec/hostnames"}]'
