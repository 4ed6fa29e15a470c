description: You sorted by resource version, which changes with every update of an object.
breaks: [1]
replace:
  - from: creationTimestamp'
    to: resourceVersion'
