description: You wrote the name of the Service without its namespace.
breaks: [1]
replace:
  - from: echo __OLDNS__/
    to: "echo "
