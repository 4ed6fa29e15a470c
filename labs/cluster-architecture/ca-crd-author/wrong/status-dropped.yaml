description: The status schema defines no fields, so everything written to it is pruned.
breaks: [1]
replace:
  - from: "            x-kubernetes-preserve-unknown-fields: true\n"
    to: ""
