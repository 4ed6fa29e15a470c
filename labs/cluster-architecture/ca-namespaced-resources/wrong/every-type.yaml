description: You included the cluster-scoped resource types.
replace:
  - from: " --namespaced"
    to: ""
