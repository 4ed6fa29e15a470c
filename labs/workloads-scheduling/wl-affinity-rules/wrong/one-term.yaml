description: You used a single term, which matches only the nodes that have both labels.
breaks: [2]
replace:
  - from: "          - weight: __LOW__\n            preference:\n              matchExpressions:\n"
    to: ""
