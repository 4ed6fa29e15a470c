apiVersion: v1
kind: Pod
metadata: {name: notebook}
spec:
  containers:
    - name: app
      image: nginx:1.27
      volumeMounts:
        - {name: data, mountPath: /mnt}
  volumes:
    - name: data
      persistentVolumeClaim: {claimName: notes}
