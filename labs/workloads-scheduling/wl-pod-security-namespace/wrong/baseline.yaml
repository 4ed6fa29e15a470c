description: You enforced the less strict baseline level.
replace:
  - from: enforce=restricted
    to: enforce=baseline
