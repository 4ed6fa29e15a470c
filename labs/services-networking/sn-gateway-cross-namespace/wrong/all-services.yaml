description: You granted access to every Service in the namespace.
breaks: [2]
replace:
  - from: "    name: stock\n"
    to: ''
