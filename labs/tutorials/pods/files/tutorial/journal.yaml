apiVersion: v1
kind: Pod
metadata: {name: journal}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: app
      image: busybox:1.36
      command: [sh, -c, 'while true; do echo entry saved >> /logs/app.log; sleep 5; done']
      volumeMounts: [{name: logs, mountPath: /logs}]
  initContainers:
    - name: shipper
      image: busybox:1.36
      restartPolicy: Always
      command: [sh, -c, 'touch /logs/app.log; tail -f /logs/app.log']
      volumeMounts: [{name: logs, mountPath: /logs}]
  volumes:
    - {name: logs, emptyDir: {}}
