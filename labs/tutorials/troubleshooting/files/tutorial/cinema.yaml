apiVersion: v1
kind: Namespace
metadata: {name: cinema}
---
apiVersion: v1
kind: Pod
metadata: {name: kiosk, namespace: cinema}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - {name: client, image: 'busybox:1.36', command: [sleep, infinity]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: tickets, namespace: cinema}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: tickets}
  template:
    metadata:
      labels: {app: tickets}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: busybox:1.366
          command:
            - sh
            - -c
            - |
              echo "Starting the ticket server"
              if [ -z "$SEATS" ]; then echo "FATAL: the environment variable SEATS is not set"; exit 1; fi
              mkdir -p /www
              echo "$SEATS seats available" > /www/index.html
              httpd -f -p 80 -h /www
---
apiVersion: v1
kind: Service
metadata: {name: tickets, namespace: cinema}
spec:
  selector: {app: ticket}
  ports: [{port: 80}]
