description: You overwrote the existing CPU request as well.
breaks: [constraints]
replace:
  - from: " -c __SIDECAR__"
    to: ""
