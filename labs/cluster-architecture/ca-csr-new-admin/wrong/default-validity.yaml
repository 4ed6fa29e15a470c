description: You did not set expirationSeconds, so the certificate has the default validity.
breaks: [1]
replace:
  - from: "  expirationSeconds: $seconds\n"
    to: ""
