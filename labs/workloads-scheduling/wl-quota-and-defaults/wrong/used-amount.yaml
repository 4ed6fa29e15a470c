description: You wrote the used amount instead of the unused amount.
breaks: [3]
replace:
  - from: ${left}m
    to: ${used}m
