# Read the route's conditions
# The listener does not allow the route, and the route may not reference the Service.
kubectl describe httproute supply -n ward
#> Reason:

# Allow routes from the labeled namespaces
#docs Shared Gateway
kubectl patch gateway town-gw -n infra --type=json -p '[{"op": "replace", "path": "/spec/listeners/0/allowedRoutes/namespaces", "value": {"from": "Selector", "selector": {"matchLabels": {"gw": "__LABEL__"}}}}]'
kubectl label namespace ward gw=__LABEL__

# Allow the reference to the Service
# The ReferenceGrant belongs in the namespace of the Service. Without `name`, it would cover all Services there.
#docs Example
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

# Verify both restrictions, and the request
# The request also succeeds if you allow too much. The listener must have the selector, and the grant must name `stock`.
kubectl get gateway town-gw -n infra -o jsonpath='{..allowedRoutes}'
kubectl get referencegrants -n store -o jsonpath='{..spec}'
sleep 10
kubectl get gateway town-gw -n infra
address=$(kubectl get gateway town-gw -n infra -o jsonpath='{.status.addresses[0].value}')
curl -s -H 'Host: ward.lab' $address
#> stock
