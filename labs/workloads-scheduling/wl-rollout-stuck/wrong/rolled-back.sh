# You rolled back instead of completing the rollout.
kubectl rollout undo deployment __APP__ -n __NS__
kubectl rollout status deployment __APP__ -n __NS__ --timeout=3m
