kubectl patch deployment box-office -n theater --patch '
spec:
  template:
    spec:
      containers:
        - name: box-office
          readinessProbe:
            exec:
              command: [wget, -q, -T, "2", -O, /dev/null, "http://__BACK__:__PORT__"]
            periodSeconds: 5
            timeoutSeconds: 3
'
kubectl scale deployment __BACK__ -n theater --replicas=1
kubectl rollout status deployment box-office -n theater
