description: You allowed port 53 to any destination.
breaks: [3]
replace:
  - from: "- to:\n    - namespaceSelector:\n        matchLabels:\n          kubernetes.io/metadata.name: kube-system\n      podSelector:\n        matchLabels:\n          k8s-app: kube-dns\n    ports:"
    to: '- ports:'
