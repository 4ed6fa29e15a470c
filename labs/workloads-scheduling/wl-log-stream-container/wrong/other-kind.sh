# You added the container to the wrong list: a sidecar container belongs in initContainers, and a co-located one in containers.
kubectl patch deployment gauge -n estuary --patch '
spec:
  template:
    spec:
      containers:
        - name: gauge
          volumeMounts:
            - {name: logs, mountPath: /var/log/gauge}
      volumes:
        - name: logs
          emptyDir: {}
'
kubectl patch deployment gauge -n estuary --patch '
spec:
  template:
    spec:
      __OTHER_FIELD__:
        - name: __NAME__
          image: busybox:1.37__OTHER_POLICY__
          command: [sh, -c, "tail -n +1 -F /var/log/gauge/readings.log"]
          volumeMounts:
            - {name: logs, mountPath: /var/log/gauge}
'
kubectl rollout status deployment gauge -n estuary
