description: You allowed egress to Pods with this label in any namespace.
breaks: [constraints]
replace:
  - from: "namespaceSelector:\n        matchLabels:\n          kubernetes.io/metadata.name: __NS__"
    to: 'namespaceSelector: {}'
