description: The HTTPRoute does not have the name that the task requires.
breaks: [2, constraints]
replace:
  - from: "name: bistro\n"
    to: "name: bistro-route\n"
