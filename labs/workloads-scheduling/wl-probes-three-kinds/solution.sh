# Read the port and the endpoints in the log
kubectl logs deploy/boiler -n __NS__

# Look at the existing probe
# It already has the right endpoint, period and threshold, but it begins long before the application has started.
kubectl describe deployment boiler -n __NS__ | grep Liveness

# Add the startup probe and the readiness probe
# The startup probe allows 30 failures × 5 seconds = 150 seconds. It replaces the initial delay of the liveness probe. See `kubectl explain pod.spec.containers.readinessProbe`.
#docs Protect slow starting containers with startup probes
kubectl patch deployment boiler -n __NS__ -p '
spec:
  template:
    spec:
      containers:
      - name: boiler
        startupProbe:
          httpGet:
            path: __ALIVE__
            port: __PORT__
          failureThreshold: 30
          periodSeconds: 5
        livenessProbe:
          initialDelaySeconds: null
        readinessProbe:
          httpGet:
            path: __READY__
            port: __PORT__
          failureThreshold: 1
          periodSeconds: 5
'

# Verify that the Pod becomes ready without a restart
# This takes about __WARMUP__ seconds.
kubectl rollout status deployment boiler -n __NS__ --timeout=4m
#> successfully rolled out
kubectl get pods -n __NS__
#> 1/1 +Running +0
kubectl describe deployment boiler -n __NS__
#> (?:Liveness|Readiness|Startup):
