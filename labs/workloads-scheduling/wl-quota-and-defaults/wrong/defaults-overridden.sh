# You created the LimitRange, but also hard-coded the resources in the Deployment.
kubectl create -f - <<'EOF'
apiVersion: v1
kind: LimitRange
metadata:
  name: guild-defaults
  namespace: __NS__
spec:
  limits:
    - type: Container
      defaultRequest: {cpu: __CPU__m, memory: 128Mi}
      default: {cpu: 300m, memory: 256Mi}
EOF
kubectl set resources deployment __APP__ -n __NS__ --requests=cpu=10m,memory=16Mi --limits=cpu=10m,memory=64Mi
echo "$((1000 - 4 * __CPU__))m" > left.txt
