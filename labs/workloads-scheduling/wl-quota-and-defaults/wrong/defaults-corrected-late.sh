# Defaults apply only to new Pods, so the running Pods keep the first, wrong request.
kubectl describe replicaset -n __NS__ -l app=__APP__ | tail -3
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: LimitRange
metadata:
  name: guild-defaults
  namespace: __NS__
spec:
  limits:
    - type: Container
      defaultRequest: {cpu: 100m, memory: 128Mi}
      default: {cpu: 300m, memory: 256Mi}
EOF
kubectl rollout restart deployment __APP__ -n __NS__
kubectl rollout status deployment __APP__ -n __NS__
# Pods of the old ReplicaSet count until they are deleted. After that, 1 CPU minus 4 times __CPU__m is unused.
kubectl describe quota guild-budget -n __NS__
echo "$((1000 - 4 * __CPU__))m" > left.txt
kubectl patch limitrange guild-defaults -n __NS__ --type=json -p '[{"op":"replace","path":"/spec/limits/0/defaultRequest/cpu","value":"__CPU__m"}]'
