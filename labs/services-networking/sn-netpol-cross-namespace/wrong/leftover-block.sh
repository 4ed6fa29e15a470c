# You kept the ipBlock from the documentation's example.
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
            matchLabels: {team: desk}
          podSelector:
            matchLabels: {role: __ROLE__}
      ports:
        - {protocol: TCP, port: __PORT__}
EOF
kubectl patch networkpolicy __POLICY__ -n __NS__ --type=json -p '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"ipBlock":{"cidr":"172.17.0.0/16"}}}]'
