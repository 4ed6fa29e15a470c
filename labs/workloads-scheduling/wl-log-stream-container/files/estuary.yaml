apiVersion: v1
kind: Namespace
metadata:
  name: estuary
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gauge
  namespace: estuary
spec:
  replicas: 1
  selector:
    matchLabels: {app: gauge}
  template:
    metadata:
      labels: {app: gauge}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: gauge
          image: busybox:1.37
          command:
            - sh
            - -c
            - |
              mkdir -p /var/log/gauge
              while true; do
                echo "$(date) water level 212 cm" >> /var/log/gauge/readings.log
                sleep 10
              done
