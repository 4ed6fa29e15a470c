apiVersion: v1
kind: Namespace
metadata:
  name: waterworks
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: meter
  namespace: waterworks
spec:
  replicas: 1
  selector:
    matchLabels: {app: meter}
  template:
    metadata:
      labels: {app: meter}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: meter
          image: busybox:1.37
          command:
            - sh
            - -ec
            - |
              mkdir -p /var/spool/meter
              while true; do
                date > /var/spool/meter/last-reading
                sleep 20
              done
