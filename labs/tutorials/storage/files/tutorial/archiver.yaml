apiVersion: v1
kind: Pod
metadata: {name: archiver}
spec:
  containers:
    - name: app
      image: nginx:1.27
      volumeMounts:
        - {name: data, mountPath: /mnt}
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: archive}
