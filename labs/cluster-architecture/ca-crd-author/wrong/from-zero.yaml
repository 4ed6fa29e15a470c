description: The schema allows a range of 0.
breaks: [1]
replace:
  - from: "minimum: 1"
    to: "minimum: 0"
