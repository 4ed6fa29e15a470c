description: You excluded a neighboring address too.
breaks: [1]
replace:
  - from: __BAD__/32
    to: "__BAD__/32\n        - __NET__.200/32"
