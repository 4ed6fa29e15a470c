description: You kept the ipBlock from the documentation's example.
replace:
  - from: '- to:'
    to: "- to:\n    - ipBlock: {cidr: 10.0.0.0/24}"
