description: You did not allow DNS over TCP.
replace:
  - from: "    - protocol: TCP\n      port: 53\n"
    to: ''
