description: The policy also has an ipBlock, like the documentation's example.
breaks: [constraints]
replace:
  - from: '- from:'
    to: "- from:\n    - ipBlock: {cidr: 172.17.0.0/16}"
