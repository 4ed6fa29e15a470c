description: spec.color is not required.
replace:
  - from: "            required:\n            - color\n"
    to: ""
