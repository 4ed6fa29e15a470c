apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: v1
kind: Secret
metadata:
  name: dispatch
  namespace: __NS__
data:
  radio_token: Y2hhbm5lbC05LWtlc3RyZWw=
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dispatch
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: dispatch}
  template:
    metadata:
      labels: {app: dispatch}
    spec:
      containers:
        - name: dispatch
          image: nginx:1.29
          env:
            - name: RADIO_TOKEN
              valueFrom:
                secretKeyRef: {name: dispatch, key: radio-token}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: maps
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: maps}
  template:
    metadata:
      labels: {app: maps}
    spec:
      containers:
        - name: __OTHER__
          image: polinux/stress:1.0.4
          args: [stress, --vm, '1', --vm-bytes, 20M, --vm-hang, '0']
          resources:
            limits: {memory: 48Mi}
        - name: __KILLED__
          image: polinux/stress:1.0.4
          args: [stress, --vm, '1', --vm-bytes, 200M, --vm-hang, '0']
          resources:
            limits: {memory: 128Mi}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: signals
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: signals}
  template:
    metadata:
      labels: {app: signals}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: relay
          image: busybox:1.37
          command: [sleep, 365d]
          resources:
            limits: {memory: 16Mi}
          livenessProbe:
            tcpSocket: {port: 7000}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: planner
  namespace: __NS__
spec:
  replicas: 1
  selector:
    matchLabels: {app: planner}
  template:
    metadata:
      labels: {app: planner}
    spec:
      initContainers:
        - name: fetch
          image: busybox:1.37
          command: [sh, -c, 'echo timetable fetched']
        - name: validate
          image: busybox:1.37
          command: [sh, -c, 'echo timetable has overlapping departures; exit __CODE__']
      containers:
        - name: planner
          image: nginx:1.29
