# You did not list Egress in policyTypes, so outgoing traffic is not restricted.
#breaks 1, 2
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __SEAL__
  namespace: __NS__
spec:
  podSelector: {}
  policyTypes: [Ingress]
EOF
