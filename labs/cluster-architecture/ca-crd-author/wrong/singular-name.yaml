description: The CRD is not named PLURAL.GROUP, so the API server rejects it.
breaks: [1]
replace:
  - from: "name: beacons."
    to: "name: beacon."
