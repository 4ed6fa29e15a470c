description: spec.color is not required.
breaks: [1]
replace:
  - from: "            required:\n            - color\n"
    to: ""
