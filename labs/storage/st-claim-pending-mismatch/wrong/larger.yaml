description: You requested so much that only the large volume fits.
breaks: [2]
replace:
  - from: __SIZE__
    to: 3Gi
