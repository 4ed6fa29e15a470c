description: You used the warn mode, which does not reject Pods.
breaks: [1]
replace:
  - from: enforce=restricted
    to: warn=restricted
