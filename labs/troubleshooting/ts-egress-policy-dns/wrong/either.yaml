description: Two entries in "to" are alternatives, so this allows port 53 on every Pod in kube-system.
replace:
  - from: '      podSelector:'
    to: '    - podSelector:'
