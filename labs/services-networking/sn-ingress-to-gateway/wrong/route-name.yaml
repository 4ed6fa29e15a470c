description: The HTTPRoute does not have the name that the task requires.
replace:
  - from: 'name: parcel-route'
    to: 'name: parcel'
