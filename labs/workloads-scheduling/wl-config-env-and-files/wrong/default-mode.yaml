description: You left the Secret's files at the default mode, 0644.
breaks: [5]
replace:
  - from: "          defaultMode: __MODE__\n"
    to: ""
