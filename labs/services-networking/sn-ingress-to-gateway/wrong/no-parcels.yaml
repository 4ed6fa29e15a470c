description: The second path refers to a Service that does not exist.
breaks: [2]
replace:
  - from: 'name: parcels'
    to: 'name: parcel'
