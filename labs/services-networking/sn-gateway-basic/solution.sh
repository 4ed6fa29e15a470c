# Create the Gateway
# kubectl cannot generate Gateway API objects, so copy the examples.
#docs Gateway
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

# Create the HTTPRoute
# A rule without `matches` applies to every path. The route inherits the listener's hostname.
#docs HTTPRoute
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
        type: PathPrefix
        value: /__PATH__
    backendRefs:
    - name: menu
      port: 8080
  - backendRefs:
    - name: drinks
      port: 8080
EOF

# Verify both rules at the Gateway's address
# The hostname is not in DNS, so send it in the `Host` header.
# The listener must have the hostname too.
sleep 20
kubectl get gateway bistro-gw -n bistro
#> True
address=$(kubectl get gateway bistro-gw -n bistro -o jsonpath='{.status.addresses[0].value}')
curl -s -H 'Host: __HOST__' $address/__PATH__/today
#> menu
curl -s -H 'Host: __HOST__' $address/other
#> drinks
kubectl describe gateway bistro-gw -n bistro
#> Hostname:|Port:|Protocol:
