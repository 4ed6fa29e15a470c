# top
apiVersion: apps/v1
kind: Deployment   # the kind
metadata:
  name: web
  labels: {app: web, k8s-app: "x"}
  annotations:
    deployment.kubernetes.io/revision: "1"
    multi: |
      a
      b
spec: # about spec
  # replicas head
  replicas: 2

  template:
    spec:
      containers:
      # first
      - name: web
        image: nginx:1.25
        command:
        - etcd
        - --data-dir=/var/lib/etcd  # data
        #- --old=1
        - '--x=a: b'
        ports:
        - containerPort: 80
        resources: {}
      - name: side # side
        image: busybox
        env: [{name: A, value: "1"}]
      volumes:
      - name: keys
        secret:
          defaultMode: 0400
          empty:
status: {}
