# You measured the whole Pod, in which one container has no CPU request.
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
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: __TARGET__}
  behavior:
    scaleUp:
      policies:
        - {type: Pods, value: __STEP__, periodSeconds: 60}
    scaleDown:
      selectPolicy: Disabled
EOF
