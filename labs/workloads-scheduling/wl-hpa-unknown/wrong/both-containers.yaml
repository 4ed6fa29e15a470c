description: You overwrote the existing CPU request as well.
replace:
  - from: " -c __SIDECAR__"
    to: ""
