description: You also allowed the port over UDP.
breaks: [1]
replace:
  - from: 'ports:'
    to: "ports:\n    - {protocol: UDP, port: __PORT__}"
