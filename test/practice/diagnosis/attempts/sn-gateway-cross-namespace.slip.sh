# The selector was added to the listener, but from is still Same instead of Selector; the label and the grant are right.
kubectl label namespace ward gw=public
kubectl -n infra get gateway town-gw -o yaml > gw.yaml
sed -i 's/^        from: Same/&\n        selector:\n          matchLabels:\n            gw: public/' gw.yaml
kubectl apply -f gw.yaml
kubectl -n store apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata:
  name: let-ward-in
spec:
  from:
  - {group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: ward}
  to:
  - {group: "", kind: Service, name: stock}
EOF
sleep 10
