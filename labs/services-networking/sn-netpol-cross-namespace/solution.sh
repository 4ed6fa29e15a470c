# Label the namespace
kubectl label namespace __DESK__ team=desk

# Create the policy
# `podSelector` has no dash of its own. Both selectors are then in one `from` entry, and both must match.
#docs The NetworkPolicy resource
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __POLICY__
  namespace: __NS__
spec:
  podSelector:
    matchLabels:
      tier: books
  policyTypes:
  - Ingress
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          team: desk
      podSelector:
        matchLabels:
          role: __ROLE__
    ports:
    - protocol: TCP
      port: __PORT__
EOF

# Find the server's address and some clients
kubectl get pods -n __NS__ -l tier=books -o wide
#> (IP) +NODE
kubectl get pods -A -l role -L role
#> (NAME|ROLE)\b
ip=$(kubectl get pod books -n __NS__ -o jsonpath='{.status.podIP}')

# Verify the rule, an allowed client and a denied one
# A request cannot show what else is allowed, so compare each selector, port and policy type with the task. Both selectors must be under one `From`.
kubectl describe networkpolicy __POLICY__ -n __NS__
#> ^  [^N]
kubectl exec __ROLE__ -n __DESK__ -- wget -qO- -T 3 $ip:__PORT__
kubectl exec __ROLE__ -n __LOBBY__ -- wget -qO- -T 3 $ip:__PORT__ 2>&1 || true
#> timed out
