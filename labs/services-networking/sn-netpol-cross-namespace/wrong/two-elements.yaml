description: You combined the selectors with OR instead of AND.
breaks: [2]
replace:
  - from: '      podSelector:'
    to: '    - podSelector:'
