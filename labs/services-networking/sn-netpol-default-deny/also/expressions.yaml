description: Uses empty rule lists and matchExpressions.
replace:
  - from: "  - Ingress\n  - Egress\n"
    to: "  - Egress\n  - Ingress\n  ingress: []\n  egress: []\n"
  - from: "matchLabels:\n          kubernetes.io/metadata.name: kube-system"
    to: 'matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [kube-system]}]'
  - from: "matchLabels:\n          k8s-app: kube-dns"
    to: 'matchExpressions: [{key: k8s-app, operator: In, values: [kube-dns]}]'
  - from: '- to:'
    to: '- to: &dns'
  - from: '    - protocol: TCP'
    to: "  - to: *dns\n    ports:\n    - protocol: TCP"
