# You tested only whether the port is open, and sent no HTTP request.
kubectl patch deployment box-office -n theater --patch '
spec:
  template:
    spec:
      containers:
        - name: box-office
          readinessProbe:
            exec:
              command: [nc, -z, -w, "2", __BACK__, "__PORT__"]
            periodSeconds: 5
            timeoutSeconds: 3
'
kubectl scale deployment __BACK__ -n theater --replicas=1
kubectl rollout status deployment box-office -n theater
