description: The policy has the port of the documentation's example.
breaks: [2]
replace:
  - from: 'ports:'
    to: "ports:\n    - port: 6379"
