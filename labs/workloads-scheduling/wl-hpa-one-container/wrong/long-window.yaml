description: You only delayed the scale-down.
replace:
  - from: "selectPolicy: Disabled"
    to: "stabilizationWindowSeconds: 3600"
