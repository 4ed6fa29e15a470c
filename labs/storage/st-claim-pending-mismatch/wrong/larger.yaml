description: You requested so much that only the large volume fits.
replace:
  - from: __SIZE__
    to: 3Gi
