---
kind: Service
metadata: {name: a}
spec:
  ports:
  - port: 80
---
# Source: x
kind: ConfigMap
metadata:
  name: b
data:
  max-1: 5
  max: 9
---
