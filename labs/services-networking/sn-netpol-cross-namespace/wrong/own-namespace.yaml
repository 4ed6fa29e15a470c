description: You used a podSelector on its own, which matches only Pods in the policy's namespace.
breaks: [2]
replace:
  - from: "namespaceSelector:\n        matchLabels:\n          team: desk\n      podSelector"
    to: podSelector
