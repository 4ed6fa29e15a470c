description: You counted the header line as a node.
breaks: [2]
replace:
  - from: =$workers
    to: =$((workers + 1))
