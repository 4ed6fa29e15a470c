# You saved the documentation of the whole spec instead of the one field.
kubectl explain certificate.spec --recursive > subject.txt
kubectl apply -f - <<EOF
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: __NAME__
  namespace: __SPACE__
spec:
  secretName: __NAME__-tls
  issuerRef:
    name: internal
  dnsNames:
    - __NAME__.example.com
  subject:
    organizationalUnits:
      - __UNIT__
EOF
