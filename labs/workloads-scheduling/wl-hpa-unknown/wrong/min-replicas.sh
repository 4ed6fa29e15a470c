# You raised minReplicas to 6 instead of fixing the metrics.
#breaks 2, constraints
kubectl patch hpa __APP__ -n __NS__ --type=merge -p '{"spec":{"minReplicas":6,"scaleTargetRef":{"name":"__APP__"}}}'
