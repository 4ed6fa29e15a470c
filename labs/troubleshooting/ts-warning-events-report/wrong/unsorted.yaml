description: The list has the server's default order, which is by name.
breaks: [1]
replace:
  - from: ' --sort-by=.metadata.creationTimestamp'
    to: ''
    all: true
