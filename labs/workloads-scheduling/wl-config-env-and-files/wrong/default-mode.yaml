description: The Secret's files have the default mode, 0644.
breaks: [5]
replace:
  - from: "          defaultMode: __MODE__\n"
    to: ""
