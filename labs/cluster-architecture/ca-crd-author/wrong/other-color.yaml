description: You gave the Beacon another color.
breaks: [2]
replace:
  - from: "color: __COLOR__"
    to: "color: green"
