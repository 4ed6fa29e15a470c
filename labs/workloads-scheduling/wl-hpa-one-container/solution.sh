# Generate the HorizontalPodAutoscaler
kubectl autoscale deployment broadcast -n __NS__ --min=2 --max=__MAX__ --cpu=__TARGET__% --dry-run=client -o yaml > hpa.yaml

# Change the metric to one container, and add the behavior
# `selectPolicy: Disabled` turns off scaling in one direction. A long stabilization window would only postpone it.
#docs Container resource metrics
#docs Configurable scaling behavior
kubectl patch --local -f hpa.yaml -o yaml --type=merge -p '
spec:
  metrics:
  - containerResource:
      name: cpu
      container: encoder
      target:
        averageUtilization: __TARGET__
        type: Utilization
    type: ContainerResource
  behavior:
    scaleUp:
      policies:
      - type: Pods
        value: __STEP__
        periodSeconds: 60
    scaleDown:
      selectPolicy: Disabled
' | kubectl apply -n __NS__ -f -

# Verify that the metric has a value, and check the behavior
sleep 60
kubectl get hpa broadcast -n __NS__
#> (cpu: \d+%/\S+) +(\d+) +(\d+) +(\d+)
kubectl describe hpa broadcast -n __NS__
#> Scale (?:Up|Down):|Select Policy|Type: Pods
