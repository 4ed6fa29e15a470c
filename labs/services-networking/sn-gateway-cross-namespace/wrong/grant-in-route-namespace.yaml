description: You created the ReferenceGrant in the namespace of the route.
replace:
  - from: 'namespace: store'
    to: 'namespace: ward'
