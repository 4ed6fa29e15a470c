description: You granted all verbs instead of only create.
breaks: [2, constraints]
replace:
  - from: --verb=create
    to: --verb='*'
