description: You enforced the less strict baseline level.
breaks: [1]
replace:
  - from: enforce=restricted
    to: enforce=baseline
