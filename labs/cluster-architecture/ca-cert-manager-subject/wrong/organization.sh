# You set the organization instead of the organizational unit.
kubectl explain certificate.spec.subject > subject.txt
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
    organizations:
      - __UNIT__
EOF
