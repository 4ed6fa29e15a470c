description: You also allowed the port over UDP.
replace:
  - from: 'ports:'
    to: "ports:\n    - {protocol: UDP, port: __PORT__}"
