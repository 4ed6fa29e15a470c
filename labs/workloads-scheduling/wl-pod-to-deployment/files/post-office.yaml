apiVersion: v1
kind: Namespace
metadata:
  name: post-office
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: routes
  namespace: post-office
data:
  riverside: van-4
---
apiVersion: v1
kind: Service
metadata:
  name: sorter
  namespace: post-office
spec:
  selector: {app: sorter, tier: mail}
  ports:
    - {port: 80}
