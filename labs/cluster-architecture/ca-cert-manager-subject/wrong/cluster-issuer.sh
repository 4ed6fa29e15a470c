# You referred to a ClusterIssuer, which does not exist, so the certificate is never issued.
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
    kind: ClusterIssuer
  dnsNames:
    - __NAME__.example.com
  subject:
    organizationalUnits:
      - __UNIT__
EOF
