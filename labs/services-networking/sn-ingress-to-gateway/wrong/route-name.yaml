description: The HTTPRoute does not have the name that the task requires.
breaks: [2]
replace:
  - from: 'name: parcel-route'
    to: 'name: parcel'
