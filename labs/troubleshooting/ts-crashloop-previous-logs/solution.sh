# Read the log of a crashed container
# `--previous` shows the last container that exited. It needs the variable `__ENV__`.
kubectl get pods -n __NS__
#> (READY|STATUS|RESTARTS)
kubectl logs deploy/__APP__ -n __NS__ --previous 2>&1
#> starting|season|fatal

# Find the value in the ConfigMap
# Only the key `__KEY__` holds a pier.
kubectl get configmap timetable -n __NS__ -o yaml
#> ^data:|^  (?:__KEY__|first|season):

# Set the variable from that key
# Copy the entry for `SEASON`, and change the name and the key.
kubectl patch deployment __APP__ -n __NS__ -p '
spec:
  template:
    spec:
      containers:
      - name: __APP__
        env:
        - name: __ENV__
          valueFrom:
            configMapKeyRef:
              name: timetable
              key: __KEY__
'
kubectl rollout status deployment __APP__ -n __NS__
#> successfully

# Verify that both replicas stay up and have the value
# The variable must refer to the key of the ConfigMap.
sleep 15
kubectl get deployment __APP__ -n __NS__
#> 2/2
kubectl logs deploy/__APP__ -n __NS__ 2>&1
#> departures from
kubectl set env deployment __APP__ -n __NS__ --list
