# Create the policy
# `spec.podSelector` selects the server. A `podSelector` in `from` selects clients in the policy's own namespace.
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
      job: shelf
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          job: __CLIENT__
    ports:
    - protocol: TCP
      port: __PORT__
EOF

# Find the server's address
kubectl get pods -n __NS__ -l job=shelf -o wide
#> (IP) +NODE
ip=$(kubectl get pod shelf -n __NS__ -o jsonpath='{.status.podIP}')

# Verify the rule, and an allowed connection
# A request cannot show what else is allowed, so compare each selector, port and policy type with the task.
kubectl describe networkpolicy __POLICY__ -n __NS__
#> ^  [^N]
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -l job=__CLIENT__ -- wget -qO- -T 3 $ip:__PORT__ 2>&1
#> flour
