description: You selected the DNS Pods by their label alone, which a Pod in another namespace also has.
breaks: [constraints]
replace:
  - from: "namespaceSelector:\n        matchLabels:\n          kubernetes.io/metadata.name: kube-system"
    to: 'namespaceSelector: {}'
