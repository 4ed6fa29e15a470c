description: You copied the number without converting it to seconds.
breaks: [3]
replace:
  - from: __SECONDS__
    to: __EVERY__
