description: The TLS entry lists no host.
breaks: [2]
replace:
  - from: '"hosts":["__HOST__"],'
    to: ''
