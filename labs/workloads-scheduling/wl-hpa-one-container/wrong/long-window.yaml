description: You only delayed the scale-down.
breaks: [4]
replace:
  - from: "selectPolicy: Disabled"
    to: "stabilizationWindowSeconds: 3600"
