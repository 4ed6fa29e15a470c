apiVersion: v1
kind: Namespace
metadata:
  name: arcade
---
apiVersion: v1
kind: Pod
metadata:
  name: __POD__
  namespace: arcade
spec:
  initContainers:
    - name: register
      image: busybox:1.37
      command: [sleep, '30']
      volumeMounts:
        - {name: state, mountPath: /run/app}
  containers:
    - name: app
      image: hashicorp/http-echo:1.0
      args: ['-listen=:8080', '-text=insert coin']
      volumeMounts:
        - {name: state, mountPath: /run/app}
  volumes:
    - name: state
      emptyDir: {}
