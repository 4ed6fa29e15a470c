# You also allowed the port over UDP.
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: __POLICY__
  namespace: __NS__
spec:
  podSelector:
    matchLabels: {job: shelf}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {job: __CLIENT__}
      ports:
        - {protocol: TCP, port: __PORT__}
EOF
kubectl patch networkpolicy __POLICY__ -n __NS__ --type=json -p '[{"op":"add","path":"/spec/ingress/0/ports/-","value":{"protocol":"UDP","port":__PORT__}}]'
