# You removed the probe, so unhealthy Pods receive traffic too.
#breaks 2
kubectl patch deployment __APP__ -n __NS__ --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
kubectl rollout status deployment __APP__ -n __NS__ --timeout=3m
