description: You set a parameter to a value that the driver does not support.
replace:
  - from: __KIND__
    to: fast
