description: The CRD is not named PLURAL.GROUP, so the API server rejects it.
replace:
  - from: "name: beacons."
    to: "name: beacon."
