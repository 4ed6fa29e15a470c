description: You allowed Pods with this label from any namespace.
replace:
  - from: "namespaceSelector:\n        matchLabels:\n          team: desk"
    to: 'namespaceSelector: {}'
