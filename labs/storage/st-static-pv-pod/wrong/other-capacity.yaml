description: You gave the volume another capacity.
breaks: [1]
replace:
  - from: "storage: 1Gi"
    to: "storage: 10Gi"
