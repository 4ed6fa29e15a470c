description: You did not allow DNS over TCP.
breaks: [1]
replace:
  - from: "    - protocol: TCP\n      port: 53\n"
    to: ''
