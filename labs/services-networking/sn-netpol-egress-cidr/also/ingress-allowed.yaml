description: Includes the Ingress policy type with a rule that allows all ingress.
replace:
  - from: "  - Egress\n"
    to: "  - Egress\n  - Ingress\n  ingress: [{}]\n"
  - from: "namespaceSelector:\n        matchLabels:\n          kubernetes.io/metadata.name: kube-system"
    to: 'namespaceSelector: {}'
