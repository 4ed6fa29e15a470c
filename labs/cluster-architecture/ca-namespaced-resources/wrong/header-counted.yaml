description: You counted the header line as an object.
breaks: [2]
replace:
  - from: __COUNT__
    to: $((__COUNT__ + 1))
