description: You included the cluster-scoped resource types.
replace:
  - from: " --namespaced -o name >"
    to: " -o name >"
