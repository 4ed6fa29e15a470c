description: Lists the fields with kubectl explain --recursive.
replace:
  - from: certificate.spec.subject
    to: certificates.spec.subject --api-version=cert-manager.io/v1 --recursive
  - from: "  issuerRef:"
    to: "  commonName: __NAME__.example.com\n  issuerRef:"
