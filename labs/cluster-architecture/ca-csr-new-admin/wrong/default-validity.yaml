description: You did not set expirationSeconds, so the certificate has the default validity.
replace:
  - from: "  expirationSeconds: $seconds\n"
    to: ""
