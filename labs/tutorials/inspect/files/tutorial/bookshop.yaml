apiVersion: v1
kind: Namespace
metadata: {name: bookshop}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: bookshop, labels: {tier: frontend}}
spec:
  containers:
    - {name: nginx, image: 'nginx:1.27'}
---
apiVersion: v1
kind: Pod
metadata: {name: cache, namespace: bookshop, labels: {tier: backend}}
spec:
  containers:
    - {name: redis, image: 'redis:7'}
---
apiVersion: v1
kind: Pod
metadata: {name: worker, namespace: bookshop, labels: {tier: backend}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: worker
      image: busybox:1.36
      command:
        - sh
        - -c
        - |
          echo "INFO worker started"
          echo "INFO order 1001 shipped"
          echo "ERROR order 1002 has no address"
          echo "INFO order 1003 shipped"
          sleep infinity
