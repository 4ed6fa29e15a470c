description: You excluded a neighboring address too.
replace:
  - from: __BAD__/32
    to: "__BAD__/32\n        - __NET__.200/32"
