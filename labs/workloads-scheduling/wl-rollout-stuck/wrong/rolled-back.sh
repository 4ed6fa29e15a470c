# You rolled back instead of completing the rollout.
#breaks 1, 2, constraints
kubectl rollout undo deployment __APP__ -n __NS__
kubectl rollout status deployment __APP__ -n __NS__ --timeout=3m
