description: The autoscaler has the default minimum of 1 replica.
breaks: [1]
replace:
  - from: --min=2 --max
    to: --max
