description: You swapped maxSurge and maxUnavailable.
breaks: [1, constraints]
replace:
  - from: '"maxSurge":1,"maxUnavailable":0'
    to: '"maxSurge":0,"maxUnavailable":1'
