# Starts from kubectl autoscale.
kubectl autoscale deployment broadcast -n __NS__ --min=2 --max=__MAX__
kubectl patch hpa broadcast -n __NS__ --type=merge -p '
spec:
  metrics:
    - type: ContainerResource
      containerResource:
        name: cpu
        container: encoder
        target: {type: Utilization, averageUtilization: __TARGET__}
  behavior:
    scaleUp: {selectPolicy: Min, policies: [{type: Pods, value: __STEP__, periodSeconds: 60}]}
    scaleDown: {selectPolicy: Disabled}'
