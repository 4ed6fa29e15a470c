apiVersion: v1
kind: Namespace
metadata:
  name: weather
---
apiVersion: v1
kind: Pod
metadata:
  name: forecast
  namespace: weather
spec:
  terminationGracePeriodSeconds: 2
  containers:
    - name: uploader
      image: busybox:1.37
      command: [sleep, infinity]
      resources:
        requests: {cpu: 20m, memory: 32Mi}
        limits: {cpu: 20m, memory: 32Mi}
    - name: model
      image: busybox:1.37
      command: [sleep, infinity]
      resources:
        requests: {cpu: 100m, memory: 96Mi}
        limits: {cpu: 100m, memory: 96Mi}
