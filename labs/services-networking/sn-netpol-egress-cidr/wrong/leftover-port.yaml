description: The policy has the port of the documentation's example.
breaks: [3]
replace:
  - from: 'port: 443'
    to: "port: 443\n    - port: 5978"
