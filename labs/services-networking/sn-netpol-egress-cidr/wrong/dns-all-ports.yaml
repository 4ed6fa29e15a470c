description: You allowed every port of the DNS Pods.
breaks: [3]
replace:
  - from: "    ports:\n    - protocol: UDP\n      port: 53\n    - protocol: TCP\n      port: 53\n"
    to: ''
