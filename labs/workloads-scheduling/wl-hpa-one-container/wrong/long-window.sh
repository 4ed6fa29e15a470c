# You only delayed the scale-down.
kubectl apply -f - <<'EOF'
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: broadcast
  namespace: __NS__
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: broadcast}
  minReplicas: 2
  maxReplicas: __MAX__
  metrics:
    - type: ContainerResource
      containerResource:
        name: cpu
        container: encoder
        target: {type: Utilization, averageUtilization: __TARGET__}
  behavior:
    scaleUp:
      policies:
        - {type: Pods, value: __STEP__, periodSeconds: 60}
    scaleDown:
      stabilizationWindowSeconds: 3600
EOF
