description: The list has the default order, which is by name.
breaks: [2]
replace:
  - from: ' --sort-by=memory'
    to: ''
