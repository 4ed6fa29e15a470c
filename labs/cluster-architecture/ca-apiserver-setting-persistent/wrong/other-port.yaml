description: You gave the Service another node port.
breaks: [3]
replace:
  - from: :__PORT__}]
    to: :30999}]
