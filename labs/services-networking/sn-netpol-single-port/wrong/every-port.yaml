description: You allowed the client to connect to every port.
breaks: [1]
replace:
  - from: "    ports:\n    - protocol: TCP\n      port: __PORT__\n"
    to: ''
