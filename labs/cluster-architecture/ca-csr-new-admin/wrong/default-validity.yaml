description: The certificate has the default validity. expirationSeconds sets another one.
breaks: [1]
replace:
  - from: "  expirationSeconds: $seconds\n"
    to: ""
