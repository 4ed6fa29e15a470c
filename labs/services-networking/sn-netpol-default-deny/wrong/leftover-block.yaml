description: The policy also has an ipBlock, like the documentation's example.
breaks: [2]
replace:
  - from: '- to:'
    to: "- to:\n    - ipBlock: {cidr: 10.0.0.0/24}"
