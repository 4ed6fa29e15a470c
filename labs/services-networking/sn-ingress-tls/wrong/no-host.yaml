description: The TLS entry lists no host.
replace:
  - from: '"hosts":["__HOST__"],'
    to: ''
