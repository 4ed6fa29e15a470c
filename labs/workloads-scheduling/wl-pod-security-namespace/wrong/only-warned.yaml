description: The warn mode does not reject Pods.
replace:
  - from: enforce=restricted
    to: warn=restricted
