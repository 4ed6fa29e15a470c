# Read the Ingress, and look up its named ports
# An HTTPRoute needs the Service's port number: `web` is 80, and `api` is __PORT__. Only `/tides` is an exact path.
kubectl describe ingress visitors -n __NS__
#> ^  \S+\.__DOMAIN__$|^ +(/\S* +\S+)
kubectl get ingress visitors -n __NS__ -o yaml | grep -E ' (path|pathType): '
kubectl describe services brochure tickets -n __NS__
#> ^(?:Name|Port):

# Find the Gateway's listeners and address
kubectl get gateway entrance -n __NS__ -o jsonpath='{.spec.listeners[*].name}'
kubectl get gateway entrance -n __NS__
address=$(kubectl get gateway entrance -n __NS__ -o jsonpath='{.status.addresses[0].value}')

# Create one route for each host
# `sectionName` attaches them only to the HTTPS listener, so that HTTP is still redirected. See `kubectl explain httproute.spec.parentRefs`.
#docs HTTPRoute
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: www
  namespace: __NS__
spec:
  parentRefs:
  - name: entrance
    sectionName: https
  hostnames:
  - www.__DOMAIN__
  rules:
  - backendRefs:
    - name: brochure
      port: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: api
  namespace: __NS__
spec:
  parentRefs:
  - name: entrance
    sectionName: https
  hostnames:
  - api.__DOMAIN__
  rules:
  - matches:
    - path:
        type: PathPrefix
        value: /tickets
    backendRefs:
    - name: tickets
      port: __PORT__
  - matches:
    - path:
        type: Exact
        value: /tides
    backendRefs:
    - name: tides
      port: 8080
EOF

# Test the routes, and then delete the Ingress
# `--resolve` connects to the Gateway's address, and uses the hostname for TLS too.
sleep 5
curl -sk --resolve api.__DOMAIN__:443:$address https://api.__DOMAIN__/{tickets,tides}
#> ticket office|high tide
kubectl delete ingress visitors -n __NS__

# Verify the three paths and the redirect
# Each host needs its own route, or it would also serve the paths of the other.
curl -sk --resolve www.__DOMAIN__:443:$address https://www.__DOMAIN__/
#> opening hours
curl -sk --resolve api.__DOMAIN__:443:$address https://api.__DOMAIN__/{tickets,tides}
#> ticket office|high tide
curl -sI -H 'Host: www.__DOMAIN__' $address
#> 301
kubectl get httproutes -n __NS__
#> (HOSTNAMES)
kubectl get ingresses -n __NS__ 2>&1
