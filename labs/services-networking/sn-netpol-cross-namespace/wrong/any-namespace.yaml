description: You allowed Pods with this label from any namespace.
breaks: [2]
replace:
  - from: "namespaceSelector:\n        matchLabels:\n          team: desk"
    to: 'namespaceSelector: {}'
