description: The sidecar runs cat, which exits at the end of the file, so the sidecar keeps restarting.
breaks: [2]
replace:
  - from: tail -n +1 -F
    to: cat
