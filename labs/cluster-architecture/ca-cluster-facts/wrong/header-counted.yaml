description: The number is one too high, as when the header line is counted as a node.
breaks: [2]
replace:
  - from: =$workers
    to: =$((workers + 1))
