description: The list has the default order, which is by namespace and name.
breaks: [1]
replace:
  - from: " --sort-by=.metadata.creationTimestamp'"
    to: "'"
