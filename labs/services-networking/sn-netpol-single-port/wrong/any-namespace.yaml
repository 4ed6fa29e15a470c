description: You allowed Pods with this label from any namespace.
breaks: [1]
replace:
  - from: '- podSelector:'
    to: "- namespaceSelector: {}\n      podSelector:"
