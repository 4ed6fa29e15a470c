description: Adds a label to the Pods and selects them by that label.
replace:
  - from: "  template:"
    to: "  template:\n    metadata: {labels: {spread: zones}}"
  - from: "        matchLabelKeys:\n        - pod-template-hash"
    to: "            spread: zones"
  - from: "                  app: __APP__"
    to: "                  spread: zones"
