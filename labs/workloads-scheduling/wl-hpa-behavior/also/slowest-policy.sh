# Keeps the default policy as well, and selects the slower of the two.
kubectl apply -f - <<'END'
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: __APP__
  namespace: __NS__
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: __APP__}
  minReplicas: 2
  maxReplicas: __MAX__
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: __TARGET__}
  behavior:
    scaleDown:
      stabilizationWindowSeconds: __WINDOW__
      policies:
        - {type: Pods, value: 1, periodSeconds: __PERIOD__}
        - {type: Percent, value: 100, periodSeconds: 15}
      selectPolicy: Min
END
kubectl get hpa -n __NS__
