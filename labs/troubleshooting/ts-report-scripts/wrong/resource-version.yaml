description: You sorted by resource version, which changes with every update of an object.
replace:
  - from: creationTimestamp'
    to: resourceVersion'
