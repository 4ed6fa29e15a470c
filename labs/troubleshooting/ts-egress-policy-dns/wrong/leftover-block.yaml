description: The policy also has an ipBlock, like the documentation's example.
breaks: [constraints]
replace:
  - from: '    ports:'
    to: "    - ipBlock: {cidr: 10.0.0.0/24}\n    ports:"
