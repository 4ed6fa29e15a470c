description: You allowed Pods with this label from any namespace.
replace:
  - from: '- podSelector:'
    to: "- namespaceSelector: {}\n      podSelector:"
