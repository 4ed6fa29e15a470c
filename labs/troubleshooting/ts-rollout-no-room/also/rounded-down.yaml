description: Leaves a margin of 8%.
replace:
  - from: others) / 4
    to: others) * 23 / 100
