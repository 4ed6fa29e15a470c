# Add the __ROLE__, and a volume that both containers mount
# A sidecar container belongs under `initContainers:`, where `restartPolicy: Always` keeps it running, as in the example. A co-located container belongs under `containers:`, without that field.
# `tail -F` waits for a file that does not exist yet, whereas `tail -f` would exit with an error.
#docs Example application
list=$(echo __FIELD__: | grep init || true) # Empty if the new entry continues the list of containers.
kubectl patch deployment gauge -n estuary -p "
spec:
  template:
    spec:
      containers:
        - name: gauge
          volumeMounts:
            - name: logs
              mountPath: /var/log/gauge
      $list
        - name: __NAME__
          image: busybox:1.37__POLICY__
          command:
            - sh
            - -c
            - tail -n +1 -F /var/log/gauge/readings.log
          volumeMounts:
            - name: logs
              mountPath: /var/log/gauge
      volumes:
        - name: logs
          emptyDir: {}
"

# Verify that the new container prints the log
# A sidecar is listed under `Init Containers`. The command must follow the file, and write to standard output.
kubectl rollout status deployment gauge -n estuary
#> successfully rolled out
sleep 10
kubectl logs deploy/gauge -n estuary -c __NAME__ --tail=1
#> water level
kubectl describe deployment gauge -n estuary
#> Containers:|^   (?:gauge|__NAME__):$|tail |cat | from \S+ \(r
