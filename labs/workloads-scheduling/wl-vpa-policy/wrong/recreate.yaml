description: Recreate evicts running Pods to apply every recommendation.
replace:
  - from: __MODE__
    to: Recreate
