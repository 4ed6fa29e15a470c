description: You configured scaleUp instead of scaleDown.
breaks: [3, 4, constraints]
replace:
  - from: "scaleDown:"
    to: "scaleUp:"
