# Without a writable volume, the container crashes.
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
'
