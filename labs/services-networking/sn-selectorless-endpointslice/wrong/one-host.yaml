description: You listed only one host, with the Service port instead of port 443.
breaks: [2]
replace:
  - from: "- addresses:\n  - __B__\n"
    to: ''
  - from: '  port: 443'
    to: '  port: __PORT__'
