# Choose the update mode
# `Off` only records recommendations, `Initial` applies them to new Pods, `Recreate` also evicts running Pods, and `InPlaceOrRecreate` tries to resize them first. The task describes `__MODE__`.
kubectl explain vpa.spec.updatePolicy.updateMode
#> ^FIELD|^ +(?:Off|Initial|Recreate|InPlaceOrRecreate)$

# Create the VerticalPodAutoscaler
# A container without an entry is still scaled, so `__AGENT__` needs the mode `"Off"`. Keep the quotes, or YAML reads it as a Boolean.
#docs Resource policies
kubectl apply -f - <<'EOF'
apiVersion: autoscaling.k8s.io/v1
kind: VerticalPodAutoscaler
metadata:
  name: kiln
  namespace: pottery
spec:
  targetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: kiln
  updatePolicy:
    updateMode: __MODE__
  resourcePolicy:
    containerPolicies:
    - containerName: controller
      minAllowed:
        cpu: __CPU__m
        memory: 64Mi
      maxAllowed:
        cpu: "1"
        memory: __MEMORY__Mi
    - containerName: __AGENT__
      mode: "Off"
EOF

# Verify the mode and the container policies
kubectl describe vpa kiln -n pottery
#> Container Name:|Allowed:|Cpu:|Memory:|Mode:
