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

# Verify that a client needs both the label and the port
# Test from temporary Pods: first as allowed, then on the other port, and then without the label.
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -l job=__CLIENT__ -- wget -qO- -T 3 $ip:__PORT__ 2>&1
#> flour
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -l job=__CLIENT__ -- wget -qO- -T 3 $ip:9100 2>&1 || true
#> timed out
kubectl run test --rm -i --restart=Never --image=busybox:1.37 -n __NS__ -- wget -qO- -T 3 $ip:__PORT__ 2>&1 || true
#> timed out
