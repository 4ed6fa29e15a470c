description: You copied the number without converting it to seconds.
replace:
  - from: __SECONDS__
    to: __EVERY__
