description: You counted the header line as a node.
replace:
  - from: =$workers
    to: =$((workers + 1))
