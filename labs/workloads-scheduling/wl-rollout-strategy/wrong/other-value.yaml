description: You misspelled the value of the variable.
breaks: [2]
replace:
  - from: =brass-first
    to: =brass_first
