description: Selects the namespace explicitly and uses matchExpressions.
replace:
  - from: "matchLabels:\n      job: shelf"
    to: 'matchExpressions: [{key: job, operator: In, values: [shelf]}]'
  - from: '- podSelector:'
    to: "- namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: __NS__}}\n      podSelector:"
  - from: "matchLabels:\n          job: __CLIENT__"
    to: 'matchExpressions: [{key: job, operator: In, values: [__CLIENT__]}]'
