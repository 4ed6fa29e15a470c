kubectl patch deployment meter -n waterworks --patch '
spec:
  template:
    spec:
      containers:
        - name: meter
          securityContext:
            runAsUser: __USER__
            runAsGroup: __GROUP__
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
              add: [__CAPABILITY__]
          volumeMounts:
            - {name: spool, mountPath: /var/spool/meter}
      volumes:
        - name: spool
          emptyDir: {}
'
kubectl rollout status deployment meter -n waterworks
