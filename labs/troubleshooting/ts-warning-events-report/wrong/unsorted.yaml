description: You kept the server's default order, which is by name.
replace:
  - from: ' --sort-by=.metadata.creationTimestamp'
    to: ''
    all: true
