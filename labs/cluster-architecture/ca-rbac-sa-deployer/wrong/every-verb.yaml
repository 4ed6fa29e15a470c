description: You granted all verbs instead of only create.
replace:
  - from: --verb=create
    to: --verb='*'
