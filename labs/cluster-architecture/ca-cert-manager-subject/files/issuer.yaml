apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: internal
  namespace: __SPACE__
spec:
  selfSigned: {}
