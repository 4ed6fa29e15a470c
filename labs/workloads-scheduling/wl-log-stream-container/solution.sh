# Put the log directory on an emptyDir volume
kubectl patch deployment gauge -n estuary -p '
spec:
  template:
    spec:
      containers:
        - name: gauge
          volumeMounts:
            - name: logs
              mountPath: /var/log/gauge
      volumes:
        - name: logs
          emptyDir: {}
'

# Add the __ROLE__, and mount the same volume
# A __ROLE__ belongs in `__FIELD__`. `tail -F` waits for a file that does not exist yet, whereas `tail -f` would exit with an error.
#docs Streaming sidecar container
kubectl patch deployment gauge -n estuary -p '
spec:
  template:
    spec:
      __FIELD__:
        - name: __NAME__
          image: busybox:1.37__POLICY__
          command:
            - sh
            - -c
            - tail -n +1 -F /var/log/gauge/readings.log
          volumeMounts:
            - name: logs
              mountPath: /var/log/gauge
'

# Verify that the new container prints the log
kubectl rollout status deployment gauge -n estuary
#> successfully rolled out
sleep 10
kubectl logs deploy/gauge -n estuary -c __NAME__ --tail=1
#> water level
