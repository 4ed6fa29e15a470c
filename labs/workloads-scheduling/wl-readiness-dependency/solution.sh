# Find the port of the Service
kubectl get service __BACK__ -n theater
#> (PORT\(S\))

# Add a readiness probe that sends a request to the Service
# `wget` exits with an error if the request fails. With the default of 3 failures, the probe notices an outage after about 15 seconds. See `kubectl explain pod.spec.containers.readinessProbe`.
#docs Define readiness probes
kubectl patch deployment box-office -n theater -p '
spec:
  template:
    spec:
      containers:
      - name: box-office
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - wget -qO- -T 2 http://__BACK__:__PORT__
          periodSeconds: 5
          timeoutSeconds: 3
'

# Check that the new Pod is not ready without the backend
# The old Pod, which has no probe, stays until the new one is ready.
sleep 15
kubectl get pods -n theater

# Start the backend
kubectl scale deployment __BACK__ -n theater --replicas=1

# Verify that box-office becomes ready
# The only probe must be a readiness probe that sends an HTTP request to `__BACK__`.
kubectl rollout status deployment box-office -n theater --timeout=1m
#> successfully rolled out
kubectl get deployments -n theater
kubectl describe deployment box-office -n theater
#> (?:Liveness|Readiness|Startup):
