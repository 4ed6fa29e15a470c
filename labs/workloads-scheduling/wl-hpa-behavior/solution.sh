# Create the HorizontalPodAutoscaler
kubectl autoscale deployment __APP__ -n __NS__ --min=2 --max=__MAX__ --cpu=__TARGET__%

# Add the scale-down behavior
# `kubectl autoscale` has no flags for it. Leave out `scaleUp` to keep its defaults.
#docs Configurable scaling behavior
kubectl patch hpa __APP__ -n __NS__ -p '
spec:
  behavior:
    scaleDown:
      stabilizationWindowSeconds: __WINDOW__
      policies:
      - type: Pods
        value: 1
        periodSeconds: __PERIOD__
'

# Verify the target, the replica range and the behavior
# Scale-down must have exactly one policy, because the fastest of several applies.
sleep 20
kubectl get hpa -n __NS__
#> (TARGETS|MINPODS|MAXPODS)
kubectl describe hpa __APP__ -n __NS__ | grep -A6 'Scale Down'
#> ^  .
