apiVersion: v1
kind: Namespace
metadata:
  name: folio
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: __ACCOUNT__
  namespace: folio
