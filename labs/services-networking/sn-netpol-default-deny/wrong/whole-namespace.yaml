description: You allowed port 53 to every Pod in kube-system.
breaks: [2]
replace:
  - from: "      podSelector:\n        matchLabels:\n          k8s-app: kube-dns\n"
    to: ''
