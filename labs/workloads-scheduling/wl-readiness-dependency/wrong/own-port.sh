# You probed the container itself, which also responds during an outage.
kubectl patch deployment box-office -n theater --patch '
spec:
  template:
    spec:
      containers:
        - name: box-office
          readinessProbe:
            exec:
              command: [wget, -q, -O, /dev/null, "http://127.0.0.1"]
            periodSeconds: 5
            timeoutSeconds: 3
'
kubectl scale deployment __BACK__ -n theater --replicas=1
