description: You put the selectors in two entries of "to", which allows port 53 on every Pod in kube-system.
breaks: [constraints]
replace:
  - from: '      podSelector:'
    to: '    - podSelector:'
