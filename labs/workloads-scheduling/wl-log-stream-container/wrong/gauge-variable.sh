# You also changed the environment of the gauge container, which may only get the volume mount.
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
      __FIELD__:
        - name: __NAME__
          image: busybox:1.37__POLICY__
          command: [sh, -c, "tail -n +1 -F /var/log/gauge/readings.log"]
          volumeMounts:
            - {name: logs, mountPath: /var/log/gauge}
'
kubectl rollout status deployment gauge -n estuary
kubectl set env deployment gauge -n estuary -c gauge LOG=file
