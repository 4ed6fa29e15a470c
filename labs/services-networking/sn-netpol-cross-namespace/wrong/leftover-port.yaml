description: You kept the port from the documentation's example.
breaks: [2]
replace:
  - from: 'ports:'
    to: "ports:\n    - port: 6379"
