description: You configured scaleUp instead of scaleDown.
replace:
  - from: "scaleDown:"
    to: "scaleUp:"
