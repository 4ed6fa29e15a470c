apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gazetteer
  namespace: __NS__
spec:
  replicas: 2
  selector:
    matchLabels: {app: gazetteer}
  template:
    metadata:
      labels: {app: gazetteer}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: gazetteer
          image: busybox:1.37
          command: [sh, -c, 'cat /data/index; sleep 365d']
          volumeMounts:
            - {name: data, mountPath: /data}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: shelves
        resources:
          requests: {storage: 1Gi}
