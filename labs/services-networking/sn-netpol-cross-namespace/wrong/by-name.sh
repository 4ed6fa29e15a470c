# You selected the namespace by name and did not label it.
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __POLICY__
  namespace: __NS__
spec:
  podSelector:
    matchLabels: {tier: books}
  ingress:
    - from:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: __DESK__}
          podSelector:
            matchLabels: {role: __ROLE__}
      ports:
        - port: __PORT__
EOF
