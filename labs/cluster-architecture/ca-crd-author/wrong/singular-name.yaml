description: The API server rejects a CRD that is not named PLURAL.GROUP.
replace:
  - from: "name: beacons."
    to: "name: beacon."
