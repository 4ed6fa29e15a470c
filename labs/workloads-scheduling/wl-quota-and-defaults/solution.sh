# Find out why there are no Pods
# The ReplicaSet creates the Pods, so the error is in its events. The quota requires requests and limits.
kubectl describe replicaset -n __NS__ | tail -1
#> (failed quota: \S+ must specify limits.cpu)

# Create the LimitRange
# `default` sets the limits, and `defaultRequest` sets the requests.
#docs LimitRange and admission checks for Pods
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: LimitRange
metadata:
  name: guild-defaults
  namespace: __NS__
spec:
  limits:
  - default:
      cpu: 300m
      memory: 256Mi
    defaultRequest:
      cpu: __CPU__m
      memory: 128Mi
    type: Container
EOF

# Restart the Deployment
# The ReplicaSet would retry by itself, but the delay grows after each failure.
kubectl rollout restart deployment __APP__ -n __NS__
kubectl rollout status deployment __APP__ -n __NS__
#> successfully rolled out

# Read the usage of the quota
sleep 10
kubectl describe quota -n __NS__
#> ^Resource|^requests.cpu

# Write the unused amount
# 1 CPU is 1000m, and 1000m − ${used}m = ${left}m.
used=$((4 * __CPU__))
left=$((1000 - used))
echo ${left}m > left.txt

# Verify the defaults, the replicas and the file
# The quota must show four times the defaults, and the Deployment's own resources must be empty.
kubectl describe limitrange,quota -n __NS__
#> ^(?:Type|Container|Resource|requests\.\w+) 
kubectl get deployment __APP__ -n __NS__ -o jsonpath='{..resources}'
kubectl get deployment __APP__ -n __NS__
#> 4/4
cat left.txt
