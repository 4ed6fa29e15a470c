description: You merged both rules, so every port is allowed to every peer.
breaks: [3, constraints]
replace:
  - from: "podSelector:\n    matchLabels:\n      app: __APP__"
    to: 'podSelector: {}'
  - from: "    ports:\n    - protocol: TCP\n      port: 443\n  - to:\n    - namespaceSelector:\n        matchLabels:\n          kubernetes.io/metadata.name: kube-system\n      podSelector:\n        matchLabels:\n          k8s-app: kube-dns\n    ports:"
    to: "    - namespaceSelector: {}\n    ports:\n    - port: 443"
