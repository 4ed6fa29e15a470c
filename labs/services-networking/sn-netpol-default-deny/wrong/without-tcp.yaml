description: You did not allow DNS over TCP, which large responses need.
breaks: [2]
replace:
  - from: "    - protocol: TCP\n      port: 53\n"
    to: ''
