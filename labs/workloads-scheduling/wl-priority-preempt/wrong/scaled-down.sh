# You scaled down another Deployment instead of using a PriorityClass.
#breaks 1, constraints
kubectl scale deployment hold -n __NS__ --replicas=2
kubectl rollout status deployment __APP__ -n __NS__ --timeout=2m
