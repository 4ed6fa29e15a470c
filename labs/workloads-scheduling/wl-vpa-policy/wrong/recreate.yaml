description: You chose Recreate, which evicts running Pods to apply every recommendation.
breaks: [1]
replace:
  - from: __MODE__
    to: Recreate
