description: A podSelector on its own only matches Pods in the policy's namespace.
replace:
  - from: "namespaceSelector:\n        matchLabels:\n          team: desk\n      podSelector"
    to: podSelector
