# You also denied all egress from the selected Pods.
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: __POLICY__, namespace: __NS__}
spec:
  podSelector: {matchLabels: {job: shelf}}
  policyTypes: [Ingress, Egress]
  ingress:
  - ports: [{port: __PORT__}]
    from: [{podSelector: {matchLabels: {job: __CLIENT__}}}]
EOF
