# The PVC of a generic ephemeral volume is also deleted together with the Pod.
kubectl patch deployment scribe -n __NS__ --patch '
spec:
  template:
    spec:
      initContainers:
        - name: __HELPER__
          image: busybox:1.37
          restartPolicy: Always
          command: [tail, -n, "+1", -F, __FOLDER__/out.log]
          volumeMounts:
            - {name: out, mountPath: __FOLDER__}
      containers:
        - name: scribe
          volumeMounts:
            - {name: out, mountPath: __FOLDER__}
      volumes:
        - name: out
          ephemeral:
            volumeClaimTemplate:
              spec:
                accessModes: [ReadWriteOnce]
                storageClassName: local-path
                resources:
                  requests: {storage: 10Mi}
'
kubectl rollout status deployment scribe -n __NS__
kubectl get pods -n __NS__
