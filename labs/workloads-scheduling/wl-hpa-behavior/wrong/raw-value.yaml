description: You targeted an average value in millicores instead of a utilization percentage.
breaks: [2]
replace:
  - from: __TARGET__%
    to: __TARGET__m
