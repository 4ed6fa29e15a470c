description: You listed the two current namespaces, which leaves out future ones with the label.
breaks: [2]
replace:
  - from: "matchLabels:\n          team: desk"
    to: 'matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [__DESK__, __DESK__-annex]}]'
