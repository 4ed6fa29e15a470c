description: Splits the network into two /25 ranges.
replace:
  - from: "- ipBlock:\n        cidr: __NET__.0/24"
    to: "- ipBlock: {cidr: __NET__.128/25}\n    - ipBlock:\n        cidr: __NET__.0/25"
