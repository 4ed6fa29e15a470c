description: You kept the default order, which is by name.
replace:
  - from: ' --sort-by=memory'
    to: ''
