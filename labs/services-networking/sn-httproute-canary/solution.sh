# Create the route with two rules
# The first rule matches the header. Quote `"yes"`, which YAML would read as a Boolean. The second splits all other requests by weight. The examples omit `parentRefs`: see `kubectl explain httproute.spec`.
#docs Canary traffic rollout
#docs Blue-green traffic rollout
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
    - name: till-v1
      port: 8080
      weight: __REST__
    - name: till-v2
      port: 8080
      weight: __SHARE__
EOF

# Find the Gateway's address
sleep 5
kubectl get gateway shop-gw -n market
address=$(kubectl get gateway shop-gw -n market -o jsonpath='{.status.addresses[0].value}')

# Verify the header rule and the split
# The shell expands `{1..50}` to 50 URLs. About __SHARE__% of the responses should come from `till-v2`.
curl -s -H '__HEADER__: yes' $address
#> till two
curl -s $address/{1..50} | sort | uniq -c
