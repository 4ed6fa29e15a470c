description: The number is not converted to seconds.
breaks: [3]
replace:
  - from: __SECONDS__
    to: __EVERY__
