# Read the Ingress
# You need its Secret, and the type and backend of each path.
kubectl describe ingress parcel -n post
#> terminates|^ +(/\S+ +\S+)
kubectl get ingress parcel -n post -o yaml | grep 'pathType: '

# Create the Gateway
# The hostname and the certificate move to the listener.
#docs Conversion Step 1 - Define Gateway
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: parcel-gw
  namespace: post
spec:
  gatewayClassName: edge
  listeners:
  - name: https
    protocol: HTTPS
    port: 443
    hostname: __HOST__
    tls:
      mode: Terminate
      certificateRefs:
      - name: __SECRET__
EOF

# Create the HTTPRoute
# Each path becomes a rule, and `Prefix` becomes `PathPrefix`.
#docs HTTPRoute
kubectl apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: parcel-route
  namespace: post
spec:
  parentRefs:
  - name: parcel-gw
  hostnames:
  - __HOST__
  rules:
  - matches:
    - path:
        type: PathPrefix
        value: /letters
    backendRefs:
    - name: letters
      port: 8080
  - matches:
    - path:
        type: PathPrefix
        value: /parcels
    backendRefs:
    - name: parcels
      port: 8080
EOF

# Test both paths at the Gateway's address
# `--resolve` connects to that address, and uses the hostname for TLS too.
sleep 20
kubectl get gateway parcel-gw -n post
#> True
address=$(kubectl get gateway parcel-gw -n post -o jsonpath='{.status.addresses[0].value}')
curl -sk --resolve __HOST__:443:$address https://__HOST__/letters
#> a letter
curl -sk --resolve __HOST__:443:$address https://__HOST__/parcels
#> a parcel

# Delete the Ingress
kubectl delete ingress parcel -n post

# Verify that only the Gateway serves the host
# Compare each match and backend with the rules of the Ingress.
kubectl get ingresses -n post 2>&1
curl -sk --resolve __HOST__:443:$address https://__HOST__/letters
#> a letter
kubectl describe httproute parcel-route -n post
#> ^ {6,8}(?:Name: +[lp]\w+$|Port|Method|Value)|^ {8}Type
