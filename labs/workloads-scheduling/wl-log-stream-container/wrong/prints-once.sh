# You printed the file once instead of following it.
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
          command: [sh, -c, "sleep 15; cat /var/log/gauge/readings.log; sleep 86400"]
          volumeMounts:
            - {name: logs, mountPath: /var/log/gauge}
'
kubectl rollout status deployment gauge -n estuary
