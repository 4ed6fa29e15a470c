description: You kept the port from the documentation's example.
replace:
  - from: 'ports:'
    to: "ports:\n    - port: 6379"
