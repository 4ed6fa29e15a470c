description: You created the ReferenceGrant in the namespace of the route.
breaks: [2]
replace:
  - from: 'namespace: store'
    to: 'namespace: ward'
