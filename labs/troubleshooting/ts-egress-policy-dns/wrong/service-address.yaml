description: You allowed the Service's cluster IP, although NetworkPolicies see the Pod's IP address.
breaks: [1, constraints]
replace:
  - from: "namespaceSelector:\n        matchLabels:\n          kubernetes.io/metadata.name: kube-system\n      podSelector:\n        matchLabels:\n          k8s-app: kube-dns"
    to: 'ipBlock: {cidr: 10.96.0.10/32}'
