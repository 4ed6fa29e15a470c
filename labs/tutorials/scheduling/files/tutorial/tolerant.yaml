apiVersion: apps/v1
kind: Deployment
metadata: {name: indexer}
spec:
  selector: {matchLabels: {app: indexer}}
  template:
    metadata: {labels: {app: indexer}}
    spec:
      nodeSelector: {disk: ssd}
      containers:
        - {name: nginx, image: 'nginx:1.27'}
      tolerations:
        - key: team
          operator: Equal
          value: search
          effect: NoSchedule
