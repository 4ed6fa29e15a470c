# Find the Gateway's listeners and address
# Each route must attach to only one listener, which `sectionName` selects by name.
kubectl get gateway museum-gw -n museum -o jsonpath='{.spec.listeners[*].name}'
kubectl get gateway museum-gw -n museum
address=$(kubectl get gateway museum-gw -n museum -o jsonpath='{.status.addresses[0].value}')

# Create the redirect
# The Gateway responds directly, so the rule has no backend.
#docs HTTP-to-HTTPS redirects
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: to-https
  namespace: museum
spec:
  parentRefs:
  - name: museum-gw
    sectionName: http
  rules:
  - filters:
    - type: RequestRedirect
      requestRedirect:
        scheme: https
        statusCode: 301
EOF

# Create the route that rewrites and mirrors
# `ReplacePrefixMatch` keeps the rest of the path. `RequestMirror` sends a copy, and ignores the response. See `kubectl explain httproute.spec.rules.filters.requestMirror`.
#docs Rewrites
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: catalog
  namespace: museum
spec:
  parentRefs:
  - name: museum-gw
    sectionName: https
  rules:
  - matches:
    - path:
        type: PathPrefix
        value: /__OLD__
    filters:
    - type: URLRewrite
      urlRewrite:
        path:
          type: ReplacePrefixMatch
          replacePrefixMatch: /__NEW__
    - type: RequestMirror
      requestMirror:
        backendRef:
          name: catalog-next
          port: 80
    backendRefs:
    - name: catalog
      port: 80
EOF

# Verify the redirect, the rewrite and the copy
# `--resolve` connects to the Gateway's address, and uses the hostname for TLS too.
# The route must match only on the path.
sleep 5
curl -sI -H 'Host: museum.lab' $address/__OLD__/7
#> ^HTTP|(?i)^location
curl -sk --resolve museum.lab:443:$address https://museum.lab/__OLD__/7
#> /__NEW__/7
kubectl logs deploy/catalog-next -n museum --tail=1
#> ("GET [^"]*")
kubectl get httproute catalog -n museum -o jsonpath='{..matches}'
