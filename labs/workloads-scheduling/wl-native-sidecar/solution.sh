# Add the sidecar and a shared emptyDir volume
# A native sidecar is an init container with `restartPolicy: Always`. `tail -F` waits for a file that does not exist yet, and `-n +1` starts at its first line.
#docs Example application
kubectl patch deployment scribe -n __NS__ -p '
spec:
  template:
    spec:
      initContainers:
      - name: __HELPER__
        image: busybox:1.37
        restartPolicy: Always
        command:
        - sh
        - -c
        - tail -n +1 -F __FOLDER__/out.log
        volumeMounts:
        - name: logs
          mountPath: __FOLDER__
      containers:
      - name: scribe
        volumeMounts:
        - name: logs
          mountPath: __FOLDER__
      volumes:
      - name: logs
        emptyDir: {}
'

# Verify that both containers are ready, and that the sidecar prints the log
# A sidecar counts toward the READY column.
# It must be listed under `Init Containers`, and the volume must be an `EmptyDir`.
sleep 30
kubectl get pods -n __NS__
#> 2/2 +Running
kubectl logs -l app=scribe -n __NS__ -c __HELPER__ --tail=1
#> wrote page
kubectl describe deployment scribe -n __NS__
#> Containers:|^   \S+:$| from \S+ \(|Volumes:|^ +Type:
