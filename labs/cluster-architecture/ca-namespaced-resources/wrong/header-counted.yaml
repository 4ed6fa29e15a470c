description: You counted the header line as an object.
replace:
  - from: __COUNT__
    to: $((__COUNT__ + 1))
