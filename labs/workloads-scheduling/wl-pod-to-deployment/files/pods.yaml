apiVersion: v1
kind: Pod
metadata:
  name: sorter
  namespace: post-office
  labels: {app: sorter, tier: mail}
spec:
  containers:
    - name: sorter
      image: nginx:1.29
      env:
        - {name: DISTRICT, value: riverside}
      volumeMounts:
        - {name: routes, mountPath: /etc/routes}
  volumes:
    - name: routes
      configMap: {name: routes}
---
apiVersion: v1
kind: Pod
metadata:
  name: stamper
  namespace: post-office
  labels: {app: stamper, tier: mail}
spec:
  containers:
    - name: stamper
      image: nginx:1.29
      env:
        - {name: RATE, value: economy}
        - {name: CURRENCY, value: EUR}
      resources:
        requests: {cpu: 20m, memory: 32Mi}
