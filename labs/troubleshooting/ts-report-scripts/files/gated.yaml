apiVersion: v1
kind: Pod
metadata:
  name: night-heater
  namespace: __NS__
spec:
  schedulingGates:
    - name: example.com/night
  containers:
    - name: main
      image: nginx:1.29
