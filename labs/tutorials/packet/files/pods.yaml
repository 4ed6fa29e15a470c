apiVersion: v1
kind: Pod
metadata: {name: near}
spec:
  nodeName: node01
  containers:
    - {name: shell, image: busybox, command: [sleep, 365d]}
---
apiVersion: v1
kind: Pod
metadata: {name: neighbor, labels: {app: neighbor}}
spec:
  nodeName: node01
  containers:
    - {name: server, image: hashicorp/http-echo, args: [-text=Hello from node01]}
---
apiVersion: v1
kind: Pod
metadata: {name: far, labels: {app: far}}
spec:
  nodeName: node02
  containers:
    - {name: server, image: hashicorp/http-echo, args: [-text=Hello from node02]}
---
# These two Services are headless, so their names resolve to the addresses of the Pods.
apiVersion: v1
kind: Service
metadata: {name: neighbor}
spec: {clusterIP: None, selector: {app: neighbor}}
---
apiVersion: v1
kind: Service
metadata: {name: far}
spec: {clusterIP: None, selector: {app: far}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  clusterIP: 10.96.0.90
  selector: {app: far}
  ports: [{port: 80, targetPort: 5678}]
