description: You granted access to every Service in the namespace.
replace:
  - from: "    name: stock\n"
    to: ''
