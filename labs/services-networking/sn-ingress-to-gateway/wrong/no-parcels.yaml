description: The second path refers to a Service that does not exist.
replace:
  - from: 'name: parcels'
    to: 'name: parcel'
