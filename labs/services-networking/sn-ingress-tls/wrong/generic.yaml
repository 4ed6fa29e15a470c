description: The Secret has the type Opaque instead of that of a TLS Secret.
breaks: [1]
replace:
  - from: secret tls
    to: secret generic
  - from: '--cert=star.crt --key=star.key'
    to: '--from-file=tls.crt=star.crt --from-file=tls.key=star.key'
