description: You relied on the default order, which is by namespace and name.
replace:
  - from: " --sort-by=.metadata.creationTimestamp'"
    to: "'"
