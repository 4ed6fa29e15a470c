description: You set the label on the PVC instead of using a selector.
breaks: [1]
replace:
  - from: "  selector:\n    matchLabels:\n      tier: __TIER__\n"
    to: ""
  - from: "  name: __CLAIM__\n"
    to: "  name: __CLAIM__\n  labels: {tier: __TIER__}\n"
