description: You used the warn mode, which does not reject Pods.
replace:
  - from: enforce=restricted
    to: warn=restricted
