description: The number is one too high, as when the header line is counted as an object.
breaks: [2]
replace:
  - from: __COUNT__
    to: $((__COUNT__ + 1))
