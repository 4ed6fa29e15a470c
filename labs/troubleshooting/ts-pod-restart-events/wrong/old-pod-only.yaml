description: You wrote only the Events of the deleted Pod.
breaks: [1]
replace:
  - from: --sort-by=.metadata.creationTimestamp
    to: --field-selector involvedObject.name=$old
