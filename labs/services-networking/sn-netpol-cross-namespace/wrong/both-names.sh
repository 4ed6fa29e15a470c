# You listed the two current namespaces, which leaves out future ones with the label.
kubectl label namespace __DESK__ team=desk
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __POLICY__
  namespace: __NS__
spec:
  podSelector:
    matchLabels: {tier: books}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [__DESK__, __DESK__-annex]}]
          podSelector:
            matchLabels: {role: __ROLE__}
      ports:
        - {protocol: TCP, port: __PORT__}
EOF
