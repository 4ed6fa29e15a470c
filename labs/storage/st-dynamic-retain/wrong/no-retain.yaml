description: The class has the default reclaim policy, which deletes the volume with its PVC.
breaks: [1]
replace:
  - from: "reclaimPolicy: Retain"
    to: "reclaimPolicy: Delete"
