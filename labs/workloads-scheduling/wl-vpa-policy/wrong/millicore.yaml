description: You set a maximum of 1m instead of 1 CPU.
breaks: [2]
replace:
  - from: 'cpu: "1"'
    to: "cpu: 1m"
