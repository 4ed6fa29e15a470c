# Allow ingress to the server
# Put both selectors in one `from` entry, so that both must match. Every namespace has the label `kubernetes.io/metadata.name`.
#docs The NetworkPolicy resource
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: let-__SCANNER__-in
  namespace: __NS__
spec:
  podSelector:
    matchLabels:
      app: __APP__
  policyTypes:
  - Ingress
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: __AUDIT__
      podSelector:
        matchLabels:
          app: __SCANNER__
    ports:
    - protocol: TCP
      port: __PORT__
EOF

# Allow egress from the client
# This policy mirrors the first, in the client's namespace. `no-way-out` already allows DNS.
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: let-__SCANNER__-out
  namespace: __AUDIT__
spec:
  podSelector:
    matchLabels:
      app: __SCANNER__
  policyTypes:
  - Egress
  egress:
  - to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: __NS__
      podSelector:
        matchLabels:
          app: __APP__
    ports:
    - protocol: TCP
      port: __PORT__
EOF

# Verify the rules and the connection
# Each new policy must have one direction, one port, and one peer with both selectors.
kubectl describe networkpolicy -n __NS__
#> ^Name:|^    [^<]|Policy Types
kubectl describe networkpolicy -n __AUDIT__
#> ^Name:|^      \w|To Port|Policy Types
kubectl exec __SCANNER__ -n __AUDIT__ -- wget -qO- -T 3 __APP__.__NS__:__PORT__
