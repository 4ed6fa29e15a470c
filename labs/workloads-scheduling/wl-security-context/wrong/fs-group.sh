# fsGroup adds a supplementary group, and does not set the primary group.
kubectl patch deployment meter -n waterworks --patch '
spec:
  template:
    spec:
      securityContext: {fsGroup: __GROUP__}
      containers:
        - name: meter
          securityContext:
            runAsUser: __USER__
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
