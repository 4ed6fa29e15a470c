description: You wrote the name of the release without its namespace.
breaks: [2]
replace:
  - from: __STUCK__ night
    to: __STUCK__
