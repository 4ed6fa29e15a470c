description: You set a parameter to a value that the driver does not support.
breaks: [2]
replace:
  - from: __KIND__
    to: fast
