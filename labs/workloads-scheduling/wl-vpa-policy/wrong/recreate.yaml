description: You chose Recreate, which evicts running Pods to apply every recommendation.
replace:
  - from: __MODE__
    to: Recreate
