# Save the documentation of the field
# It shows that organizational units are a list of strings.
kubectl explain certificate.spec.subject > subject.txt
cat subject.txt
#> ^FIELD:|organizationalUnits

# Find the Issuer, the API version and the other fields
kubectl get issuers -n __SPACE__
kubectl explain certificate.spec
#> ^(?:GROUP|VERSION):|^  (?:dnsNames|issuerRef|secretName|subject)\s

# Create the Certificate
# The `apiVersion` is the group and the version from above. cert-manager creates the Secret that `secretName` names.
kubectl apply -f - <<'EOF'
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

# Verify the certificate and the file
# Compare the DNS name and the subject with the task. The file must describe the field `subject`.
sleep 10
kubectl get certificate __NAME__ -n __SPACE__
#> True
kubectl get secret __NAME__-tls -n __SPACE__
kubectl get certificate __NAME__ -n __SPACE__ -o jsonpath='{.spec}'
grep FIELD: subject.txt
