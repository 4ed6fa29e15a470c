description: You combined the selectors with OR instead of AND.
replace:
  - from: '      podSelector:'
    to: '    - podSelector:'
