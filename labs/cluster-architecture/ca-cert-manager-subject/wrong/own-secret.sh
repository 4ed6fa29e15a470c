# You created the Secret first, although cert-manager creates it.
kubectl create secret generic __NAME__-tls -n __SPACE__
kubectl explain certificate.spec.subject > subject.txt
kubectl get issuers -n __SPACE__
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
kubectl wait certificate/__NAME__ -n __SPACE__ --for=condition=Ready
