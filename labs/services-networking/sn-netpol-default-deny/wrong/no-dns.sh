# You did not allow DNS traffic, so the Pods cannot resolve any name.
#breaks 2
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __SEAL__
  namespace: __NS__
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
EOF
